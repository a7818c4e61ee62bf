package trigger

import (
	"crypto/sha256"
	"strconv"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"whitewater/pkg/wire"
)

// Firing is one firing of a trigger, and the message that caused it.
type Firing struct {
	N                    uint64 // counts the firings of the trigger, from 1
	Link, Source, Target string
	Connection           uint64
	Kind                 wire.Kind
	Method               string
}

// Trigger is an active Rule.
type Trigger struct {
	Rule
	fire   func(Firing)
	timers *sync.WaitGroup

	matchesTotal, firedTotal prometheus.Counter

	// turn lets only one delayed firing run at a time. Otherwise hundreds of firings could queue for the server's lock and delay other
	// changes.
	turn sync.Mutex

	mu      sync.Mutex // guards the fields below; no other lock is taken while it is held
	ended   bool
	stats   Stats
	started uint64 // number of firings, including those that still wait for Delay
	per     map[string]perValue
	waiting map[uint64]*time.Timer // by Firing.N
}

// Stats counts what a trigger has done.
type Stats struct {
	Matches   uint64
	Fired     uint64 // firings whose changes have been made or rejected
	Waiting   int    // delayed firings that have not begun
	Failed    uint64 // firings whose changes were rejected
	LastError string // the text of the latest error
}

// perValue is what the trigger knows about one value of Rule.Per.
type perValue struct {
	matches uint64
	fired   bool
}

const (
	maxPerValues = 1 << 16 // values of Rule.Per that a trigger distinguishes
	maxWaiting   = 1024    // delayed firings of one trigger that have not begun
)

// New returns a Trigger that calls `fire` according to r. That function can run in the goroutine of a connection, so it must not wait for a
// connection. `timers` counts the delayed firings that have not ended. Call Expose before the first message.
func New(r Rule, timers *sync.WaitGroup, fire func(Firing)) *Trigger {
	return &Trigger{Rule: r, fire: fire, timers: timers, per: make(map[string]perValue), waiting: make(map[uint64]*time.Timer)}
}

// Expose sets the counters of matches and firings.
func (t *Trigger) Expose(matches, fired prometheus.Counter) {
	t.matchesTotal, t.firedTotal = matches, fired
}

// NeedsRequest reports whether a request meets the condition Rule.Request, so that its response can match.
func (t *Trigger) NeedsRequest(frame wire.Frame, method string) bool {
	return t.Request != nil && frame.Kind == wire.Request && t.Filter.HasMethod(method) && t.Request.Eval(frame.Body)
}

// Matches reports whether the trigger selects this message. For a response, `needed` is the result of NeedsRequest for its request.
func (t *Trigger) Matches(frame wire.Frame, method string, needed bool) bool {
	return t.Filter.Kind == frame.Kind && t.Filter.HasMethod(method) && (t.Request == nil || needed) && t.Filter.HasBody(frame.Body)
}

// Value returns the field Rule.Per of body as a key for counting. Unsigned integers are compared by value, everything else by its bytes.
func (t *Trigger) Value(body []byte) string {
	if t.Per == "" {
		return ""
	}
	v, _ := wire.Field(body, t.Per)
	if n, ok := wire.Uint(v); ok {
		return strconv.FormatUint(n, 10)
	}
	if len(v) > sha256.Size {
		sum := sha256.Sum256(v)
		v = sum[:]
	}
	return "=" + string(v)
}

// Count counts a match, and fires the trigger if Nth, Per and Times allow it. value is the result of Value. f describes the message; Count
// sets f.N.
func (t *Trigger) Count(value string, f Firing) {
	var fires bool
	if f.N, fires = t.count(value); !fires {
		return
	}
	if t.Delay > 0 {
		t.fireLater(f)
		return
	}
	t.fire(f)
}

func (t *Trigger) count(value string) (n uint64, fires bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.ended {
		return 0, false
	}
	t.stats.Matches++
	t.matchesTotal.Inc()
	if t.Times > 0 && t.started >= uint64(t.Times) {
		return 0, false
	}
	if t.Per == "" {
		fires = t.stats.Matches >= t.Nth
	} else {
		fires = t.countValueLocked(value)
	}
	if fires {
		t.started++
	}
	return t.started, fires
}

func (t *Trigger) countValueLocked(value string) (fires bool) {
	v, known := t.per[value]
	if !known && len(t.per) >= maxPerValues {
		t.stats.LastError = "per: more than " + strconv.Itoa(maxPerValues) + " values; the trigger ignores new ones: remove it and add it again"
		return false
	}
	v.matches++
	fires = !v.fired && v.matches >= t.Nth
	v.fired = v.fired || fires
	t.per[value] = v
	return fires
}

// Note counts a finished firing. err is nil if its changes were made, and otherwise says why they were rejected.
func (t *Trigger) Note(err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if err != nil {
		t.noteLocked(err.Error())
	} else {
		t.noteLocked("")
	}
}

func (t *Trigger) noteLocked(failure string) {
	t.stats.Fired++
	t.firedTotal.Inc()
	if failure != "" {
		t.stats.Failed++
		t.stats.LastError = failure
	}
}

// fireLater fires after Delay, unless End is called first.
func (t *Trigger) fireLater(f Firing) {
	t.mu.Lock()
	defer t.mu.Unlock()
	switch {
	case t.ended:
		return
	case len(t.waiting) >= maxWaiting:
		t.noteLocked("after_ms: " + strconv.Itoa(maxWaiting) + " firings are already waiting; this one was dropped")
		return
	}
	t.timers.Add(1)
	t.waiting[f.N] = time.AfterFunc(t.Delay, func() {
		defer t.timers.Done()
		t.turn.Lock()
		defer t.turn.Unlock()
		if t.isDue(f.N) {
			t.fire(f)
		}
	})
}

func (t *Trigger) isDue(n uint64) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.waiting, n)
	return !t.ended
}

// End makes sure that t does not fire any more. A firing that has begun may still complete.
func (t *Trigger) End() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.ended = true
	for _, timer := range t.waiting {
		if timer.Stop() {
			t.timers.Done()
		}
	}
	clear(t.waiting)
}

// Stats returns what t has done so far.
func (t *Trigger) Stats() Stats {
	t.mu.Lock()
	defer t.mu.Unlock()
	s := t.stats
	s.Waiting = len(t.waiting)
	return s
}

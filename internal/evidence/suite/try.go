package suite

import (
	"slices"
	"strings"
	"time"
)

// Try is what one run of the suite has shown.
type Try struct {
	Failures []Failure `json:"failures,omitempty"` // none if it has passed or was killed
	Errors   []string  `json:"errors,omitempty"`   // describes each kind of request that got an error or no reply
	// Legible means that the harness has understood all its requests, and that no other command has made any.
	Legible bool `json:"legible,omitempty"`
	// Waited is the longest time from a write to the last read before the next write, and Idle the part of it between the requests.
	Waited  time.Duration `json:"waited,omitempty"`
	Idle    time.Duration `json:"idle,omitempty"`
	Slowest time.Duration `json:"slowest,omitempty"` // of its requests
	Polls   int           `json:"polls,omitempty"`   // reads that are repeated after a pause, without a write between
}

// HasFailed reports whether the suite has ended by itself with an error.
func (t Try) HasFailed() bool { return len(t.Failures) > 0 }

func (t Try) has(form string) bool {
	return slices.ContainsFunc(t.Failures, func(f Failure) bool { return f.Form() == form })
}

// hasOnlyErrorsOf reports whether each error of the try also occurs in one of some others.
func (t Try) hasOnlyErrorsOf(others []Try) bool {
	for _, text := range t.Errors {
		if !slices.ContainsFunc(others, func(other Try) bool { return slices.Contains(other.Errors, text) }) {
			return false
		}
	}
	return true
}

// quotesError reports whether a failure names the status of one of the try's errors, as in "assert 503 == 200".
func (t Try) quotesError(f Failure) bool {
	return slices.ContainsFunc(number.FindAllString(f.wording(), -1), func(status string) bool {
		return slices.ContainsFunc(t.Errors, func(text string) bool { return strings.HasSuffix(text, " got "+status) })
	})
}

// Request is one of the suite.
type Request struct {
	Name        string
	Writes      bool
	Opaque      bool   // its protocol is unknown, so an error looks like any other reply
	Error       string // describes the request if it has not succeeded
	Sent, Ended int64
}

// Write is the nth request with a name in a try.
type Write struct {
	Name string
	Nth  int
}

// The limits of a tape.
const (
	mostErrors = 200
	mostWrites = 10_000
)

// shortestPoll is the least pause of a test that polls.
const shortestPoll = 5 * time.Millisecond

// Tape follows the requests of one try. Its zero value is ready for use.
type Tape struct {
	try      Try
	requests int
	opaque   bool
	writes   []Write
	written  map[string]int

	since, last int64            // the end of the last write, and of the last request
	idle        time.Duration    // since that write
	read        map[string]int64 // when each kind of read since that write has last ended
}

// Add takes the next request that has ended.
func (t *Tape) Add(r Request) {
	t.requests++
	t.opaque = t.opaque || r.Opaque
	if r.Error != "" && len(t.try.Errors) < mostErrors && !slices.Contains(t.try.Errors, r.Error) {
		t.try.Errors = append(t.try.Errors, r.Error)
	}
	if r.Writes {
		t.addWrite(r.Name)
	}
	if r.Writes || t.requests == 1 {
		t.since = r.Ended
		t.idle = 0
	} else {
		t.idle += time.Duration(max(0, r.Sent-t.last))
	}
	t.notePoll(r)
	t.last = r.Ended
	t.try.Slowest = max(t.try.Slowest, time.Duration(r.Ended-r.Sent))
	t.try.Waited = max(t.try.Waited, time.Duration(t.last-t.since))
	t.try.Idle = max(t.try.Idle, t.idle)
}

func (t *Tape) notePoll(r Request) {
	if r.Writes || t.read == nil || len(t.read) > mostWrites {
		t.read = map[string]int64{}
	}
	if before, isRepeated := t.read[r.Name]; isRepeated && time.Duration(r.Sent-before) >= shortestPoll {
		t.try.Polls++
	}
	if !r.Writes {
		t.read[r.Name] = r.Ended
	}
}

func (t *Tape) addWrite(name string) {
	if len(t.writes) == mostWrites {
		return
	}
	if t.written == nil {
		t.written = map[string]int{}
	}
	t.written[name]++
	t.writes = append(t.writes, Write{name, t.written[name]})
}

// Try returns all but the failures.
func (t *Tape) Try() Try {
	try := t.try
	try.Legible = t.requests > 0 && !t.opaque
	return try
}

// Writes returns the requests that may have changed something, in order.
func (t *Tape) Writes() []Write { return t.writes }

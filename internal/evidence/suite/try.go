package suite

import (
	"maps"
	"slices"
	"time"
)

// Try is what one run of the suite has shown.
type Try struct {
	Failures    []Failure      `json:"failures,omitempty"`     // none if it has passed or was killed
	Errors      []string       `json:"errors,omitempty"`       // describes each kind of request that got an error or no reply
	Stops       []Stop         `json:"stops,omitempty"`        // those requests, unless the suite has repeated them with success
	Retried     int            `json:"retried,omitempty"`      // how many it has repeated so
	ErrorCounts map[string]int `json:"error_counts,omitempty"` // without those of reads that were answered, apart from 429, since a test may poll
	Tests       int            `json:"tests,omitempty"`        // how many have passed; 0: unknown
	Writes      Writes         `json:"writes,omitzero"`
	// Former stands for all output, such as that of "go test -v". Users' files quote it from releases that did not read its single tests.
	Former *Failure `json:"former,omitempty"`
	// Passed names those tests, each once, in the way in which their runner selects them. It is not stored.
	Passed []string `json:"-"`
	// Legible means that the harness has understood all its requests, and that no other command has made any.
	Legible bool `json:"legible,omitempty"`
	// Waited is the longest time from a write to the last read before the next write, and Idle the part of it between the requests.
	Waited  time.Duration   `json:"waited,omitempty"`
	Idle    time.Duration   `json:"idle,omitempty"`
	Waits   []time.Duration `json:"waits,omitempty"`   // each such idle time that is long enough for a sleep
	Slowest time.Duration   `json:"slowest,omitempty"` // of its requests
	Served  time.Duration   `json:"served,omitempty"`  // the time of all that succeeded
	Polls   int             `json:"polls,omitempty"`   // reads that are repeated after a pause, without a write between

	Skipped      []string `json:"skipped,omitempty"`       // the first of the tests that were skipped
	SkippedCount int      `json:"skipped_count,omitempty"` // all of them
	Unread       []string `json:"unread,omitempty"`        // each report that could not be read, as "FILE: why"
	Ignored      []string `json:"ignored,omitempty"`       // tests that have failed, and are not among Failures: see [Reader.Ignore]
	IsEmpty      bool     `json:"empty,omitempty"`         // its report has no test, apart from skipped and ignored ones
}

// ignores reports whether the test of a failure has failed in the try without counting.
func (t Try) ignores(f Failure) bool { return slices.Contains(t.Ignored, f.uniqueName()) }

// HasFailed reports whether the suite has ended by itself with an error, or with a failure in its report.
func (t Try) HasFailed() bool { return len(t.Failures) > 0 }

// LacksReport reports whether the suite has failed, and has not said which tests did.
func (t Try) LacksReport() bool { return t.HasFailed() && t.Failures[0].Test == "" }

// IsOfEarlierRelease reports whether a try lacks the times by which a test that has run out of time is known.
func (t Try) IsOfEarlierRelease() bool { return t.Slowest > 0 && t.Served == 0 && len(t.Stops) == 0 }

// Stop is a request whose error may have ended a test.
type Stop struct {
	Error   string `json:"error"`
	Nth     int    `json:"nth"`               // of the requests with its name
	Refused bool   `json:"refused,omitempty"` // it got no reply, or one that blames the service
	IsLast  bool   `json:"last,omitempty"`    // no request has succeeded after it
	Sent    int64  `json:"sent,omitempty"`
	Ended   int64  `json:"ended,omitempty"`
	// AfterRefusal means that a request was refused before it, and that none has succeeded since.
	AfterRefusal bool `json:"after_refusal,omitempty"`
}

func (s Stop) isAt(other Stop) bool { return s.Error == other.Error && s.Nth == other.Nth }

// Has reports whether a test has failed just so in the try.
func (t Try) Has(f Failure) bool {
	return slices.ContainsFunc(t.Failures, func(known Failure) bool { return SameMessage(f, known) })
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

// Request is one of the suite.
type Request struct {
	Name        string
	Writes      bool
	Removes     bool
	Opaque      bool   // its protocol is unknown, so an error looks like any other reply
	Answer      string // its status or the error inside its reply; or else "ok" or "no reply"
	Error       string // describes the request if it has not succeeded
	Refused     bool   // see [Stop]
	Unsent      bool   // it is an attempt to connect
	Sent, Ended int64
	Connecting  time.Duration // how long it had waited for its connection before it was sent
}

func (r Request) took() time.Duration { return r.Connecting + time.Duration(r.Ended-r.Sent) }

// Write is the nth request with a name in a try.
type Write struct {
	Name    string
	Nth     int
	Removes bool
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
	sent     map[string]int // by name

	failing     string // the name of the request that has just failed
	failingFrom int    // the index of its first stop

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
	nth := t.count(r.Name)
	if r.Writes && len(t.writes) < mostWrites {
		t.writes = append(t.writes, Write{r.Name, nth, r.Removes})
	}
	if r.Error == "" {
		t.noteSuccess(r)
	} else {
		t.noteError(r, nth)
	}
	if r.Writes || t.requests == 1 {
		t.try.Waits = t.waits()
		t.since = r.Ended
		t.idle = 0
	} else {
		t.idle += time.Duration(max(0, r.Sent-t.last))
	}
	t.notePoll(r)
	t.last = r.Ended
	t.try.Slowest = max(t.try.Slowest, r.took())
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

// count returns how many requests have had a name, with this one.
func (t *Tape) count(name string) int {
	if t.sent == nil {
		t.sent = map[string]int{}
	}
	if t.sent[name] > 0 || len(t.sent) < mostWrites {
		t.sent[name]++
	}
	return t.sent[name]
}

func (t *Tape) noteError(r Request, nth int) {
	t.try.Writes.noteError(r)
	if t.try.ErrorCounts == nil {
		t.try.ErrorCounts = map[string]int{}
	}
	isCounted := r.Refused || r.Writes || isRateLimit(r.Error)
	if isCounted && slices.Contains(t.try.Errors, r.Error) {
		t.try.ErrorCounts[r.Error]++
	}
	if !r.Unsent && r.Name != t.failing {
		t.failing = r.Name
		t.failingFrom = len(t.try.Stops)
	}
	if len(t.try.Stops) < mostErrors {
		stop := Stop{Error: r.Error, Nth: nth, Refused: r.Refused, IsLast: true, Sent: r.Sent, Ended: r.Ended}
		stop.AfterRefusal = slices.ContainsFunc(t.try.Stops, func(s Stop) bool { return s.Refused && s.IsLast && s.Ended < r.Sent })
		t.try.Stops = append(t.try.Stops, stop)
	}
}

// noteSuccess forgets the stops of a request that has just failed, if this is its repetition.
func (t *Tape) noteSuccess(r Request) {
	t.try.Served += r.took()
	if t.failing != "" && r.Name == t.failing {
		t.try.Retried += len(t.try.Stops) - t.failingFrom
		t.try.Stops = t.try.Stops[:t.failingFrom]
	}
	t.failing = ""
	for i := range t.try.Stops {
		t.try.Stops[i].IsLast = false
	}
}

// Try returns all but the failures.
func (t *Tape) Try() Try {
	try := t.try
	try.Waits = t.waits()
	try.Stops = slices.Clone(try.Stops)
	try.ErrorCounts = maps.Clone(try.ErrorCounts)
	try.Legible = t.requests > 0 && !t.opaque
	try.Writes.Sent = map[string]int{}
	for _, w := range t.writes {
		try.Writes.Sent[w.Name]++
	}
	return try
}

// Writes returns the requests that may have changed something, in order.
func (t *Tape) Writes() []Write { return t.writes }

package attempts

import (
	"cmp"
	"hash/crc64"
	"net/http"
	"net/url"
	"sync"

	"whitewater/internal/evidence/attempt"
	"whitewater/internal/network"
	"whitewater/internal/network/request"
	"whitewater/internal/network/request/httpname"
	"whitewater/internal/network/request/protocols"
	"whitewater/internal/runner/testcmd"
	"whitewater/pkg/harness/record"
)

// baselineRuns is how many runs of the suite a baseline has at most.
const baselineRuns = 3

// Recorder sorts the requests by the runs of the suite. Any goroutine may use it.
type Recorder struct {
	mu       sync.Mutex
	services map[string]string // by node
	reader   testcmd.Reader
	present  *attempt.Traffic // nil until the first run
	began    int64
	ended    int64 // 0: the present run has not
	passed   []*attempt.Traffic
	isSealed bool // faults have begun, so no further run belongs to the baseline
	isGreen  bool // the last run has passed
}

// NewRecorder takes the service of each node.
func NewRecorder(services map[string]string) *Recorder { return &Recorder{services: services} }

// BeginSuite implements [testcmd.SuiteWatcher].
func (r *Recorder) BeginSuite() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.present = &attempt.Traffic{}
	r.began = record.Monotonic()
	r.ended = 0
}

// EndSuite implements [testcmd.SuiteWatcher].
func (r *Recorder) EndSuite(hasPassed bool, open []request.Record) {
	for _, call := range open {
		r.Observe(call)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.ended = record.Monotonic()
	r.isGreen = hasPassed
	if hasPassed && !r.isSealed {
		r.passed = append(r.passed[max(0, len(r.passed)+1-baselineRuns):], r.present)
	}
}

// Seal says that faults begin. r may be nil.
func (r *Recorder) Seal() {
	if r != nil {
		r.look(func(*attempt.Traffic) { r.isSealed = true })
	}
}

// Observe takes a request that has ended.
func (r *Recorder) Observe(one request.Record) {
	r.mu.Lock()
	defer r.mu.Unlock()
	isCall := one.From == network.Clients
	if r.present == nil || (isCall && (one.Sent < r.began || r.ended != 0)) {
		return
	}
	if isCall {
		r.present.AddCall(r.callOf(one))
	}
	purpose := r.reader.Purpose(one.Kind)
	if purpose.Prepares || (isCall && !one.IsAwaited()) {
		return
	}
	mayHaveChanged := one.ChangeFor(purpose) != request.Unchanged && !purpose.ByServer
	writes := purpose.MayWrite || purpose.Commits || mayHaveChanged
	isAnsweredInVain := one.ReplyBegan && one.Outcome != request.Error
	r.present.AddWork(attempt.Work{
		Route: attempt.Route{From: r.services[one.From], To: r.services[one.To], Name: cmp.Or(purpose.StandsFor, one.Name)},
		Call:  one.Call, Connection: one.Connection, Sent: one.Sent, Ended: one.Ended, Writes: writes,
		IsDone: one.Outcome == request.OK || (writes && isAnsweredInVain), IsEmpty: one.Status == request.Empty, MayHaveChanged: mayHaveChanged,
		IsCommitted: one.ChangeFor(purpose) == request.Committed, IsCall: isCall, Trouble: troubleOf(one),
	})
}

func troubleOf(one request.Record) attempt.Trouble {
	isBroken := one.IsUnanswered() || (one.IsTurn() && one.Outcome == request.Closed)
	switch {
	case isBroken || one.Name == request.Connect:
		return attempt.Unanswered
	case one.Outcome != request.Error:
		return 0
	case one.Status == "500":
		return attempt.Failed
	case protocols.Meaning(one) == request.Unavailable || one.Status == "429":
		return attempt.Declined
	}
	return attempt.Rejected
}

func (r *Recorder) callOf(one request.Record) attempt.Call {
	values := request.ValuesOf(&one)
	c := attempt.Call{Request: r.reader.ReadCall(one), Sum: values.Sum, Asked: values.Asked, Prepares: r.reader.Purpose(one.Kind).Prepares}
	c.IsLeft = one.Outcome == request.Abandoned || one.Outcome == request.Open
	c.IsStream = one.MayBeStream()
	if c.Opaque { // only its end can be seen
		c.Answer = string(one.Outcome)
	}
	if x := values.Exchange; x != nil {
		c.Target = targetOf(x.Location)
		c.Login = loginOf(x.Header)
	}
	return c
}

func loginOf(header http.Header) uint64 {
	return crc64.Checksum([]byte(header.Get("Cookie")+header.Get("Authorization")), crc64.MakeTable(crc64.ECMA))
}

// targetOf leaves out the host and the query of a redirect, and the values in its path.
func targetOf(location string) string {
	to, err := url.Parse(location)
	if err != nil || location == "" {
		return ""
	}
	return httpname.OfPath(http.MethodGet, to.EscapedPath())
}

// look calls a function with the requests of the present run, while none is added.
func (r *Recorder) look(at func(*attempt.Traffic)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	at(r.present)
}

// holds is look for a condition.
func (r *Recorder) holds(condition func(*attempt.Traffic) bool) (is bool) {
	r.look(func(t *attempt.Traffic) { is = condition(t) })
	return is
}

func (r *Recorder) hasPassed() bool {
	return r.holds(func(*attempt.Traffic) bool { return r.isGreen })
}

// baseline returns that of the runs so far.
func (r *Recorder) baseline() (b *attempt.Baseline) {
	r.look(func(*attempt.Traffic) { b = attempt.NewBaseline(r.passed) })
	return b
}

package attempt

import (
	"fmt"
	"slices"
	"sort"

	"whitewater/internal/evidence/suite"
	"whitewater/internal/network/request"
)

// mostRequests bounds the calls, and the other requests, that are kept of one run of the suite.
const mostRequests = 100_000

// Call is a request of the suite.
type Call struct {
	suite.Request
	Sum      uint64          // equal for equal requests
	Asked    []request.Token // its identifiers; without any, the next test may send just the same
	Login    uint64          // a hash of its cookies and its authorization; 0: it has none
	Target   string          // the path to which it was redirected, without its values
	Prepares bool            // see [request.Purpose]
	IsLeft   bool            // the suite has stopped waiting for the end of its reply
	IsStream bool            // that reply had begun

	nth int // of the calls with its name
}

func (c Call) isOpenAt(when int64) bool { return c.Sent <= when && when <= c.Ended }

// Route is the requests of one name between two services.
type Route struct{ From, To, Name string }

func (r Route) String() string { return fmt.Sprintf("`%s` from %s to %s", r.Name, r.From, r.To) }

// Work is a request that has ended.
type Work struct {
	Route
	Call        int64 // see [request.Record]
	Connection  int
	Sent, Ended int64
	Writes      bool
	IsDone      bool // the callee has done a write, or the caller has got what it has read
	IsEmpty     bool // it has found nothing
	// MayHaveChanged is also true of an empty reply that proves nothing, such as that of a script.
	MayHaveChanged bool
	IsCommitted    bool // no rollback can undo it
	IsCall         bool
	Trouble        Trouble
}

// Trouble is how a request of a service has failed.
type Trouble int

// The troubles. The zero value means none.
const (
	Failed     Trouble = iota + 1 // its callee has answered 500, which may be about its data or an outage
	Rejected                      // its callee has answered with an error about the request or the data
	Declined                      // its callee has said that it cannot work
	Unanswered                    // it has got no reply
)

func (w Work) isEffect() bool { return w.Writes && w.IsDone && !w.IsEmpty }

func (w Work) isJob() bool { return w.isEffect() && w.Call == request.NoCall }

func (w Work) isPoll() bool { return w.IsEmpty && w.Call == request.NoCall }

// Traffic is the requests of one run of the suite, and the background work after it. Its zero value is ready for use.
type Traffic struct {
	calls  []Call
	byName map[string][]int // indexes of calls
	work   []Work

	// These have indexes of work, without the calls themselves.
	byCall      map[int64][]int
	unanswered  []int // of no call
	longestWork int64
}

// AddCall takes the next call that has ended.
func (t *Traffic) AddCall(c Call) {
	if len(t.calls) == mostRequests {
		return
	}
	if t.byName == nil {
		t.byName = map[string][]int{}
	}
	t.byName[c.Name] = append(t.byName[c.Name], len(t.calls))
	c.nth = len(t.byName[c.Name])
	t.calls = append(t.calls, c)
}

// AddWork takes the next request that has ended, also if it is a call.
func (t *Traffic) AddWork(w Work) {
	if len(t.work) == mostRequests {
		return
	}
	if t.byCall == nil {
		t.byCall = map[int64][]int{}
	}
	t.work = append(t.work, w)
	if w.IsCall {
		return
	}
	t.byCall[w.Call] = t.withLastWork(t.byCall[w.Call])
	t.longestWork = max(t.longestWork, w.Ended-w.Sent)
	if w.Call == request.NoCall && w.Trouble == Unanswered {
		t.unanswered = t.withLastWork(t.unanswered)
	}
}

// withLastWork keeps some indexes in the order of their ends. A request that its caller has given up is added late.
func (t *Traffic) withLastWork(indexes []int) []int {
	last := len(t.work) - 1
	return slices.Insert(indexes, t.firstEndAfter(t.work[last].Ended, indexes), last)
}

func (t *Traffic) firstEndAfter(when int64, indexes []int) int {
	return sort.Search(len(indexes), func(i int) bool { return t.work[indexes[i]].Ended > when })
}

// Calls returns how many have ended.
func (t *Traffic) Calls() int { return len(t.calls) }

// HasWrittenSince reports whether the suite has made a write since a moment.
func (t *Traffic) HasWrittenSince(when int64) bool {
	for i := len(t.calls) - 1; i >= 0 && t.calls[i].Ended >= when; i-- {
		if t.calls[i].Writes && t.calls[i].Sent >= when {
			return true
		}
	}
	return false
}

// workOf returns the request of a hit; an empty one while its caller still waits.
func (t *Traffic) workOf(hit request.Hit) Work {
	for _, w := range t.work {
		if w.Connection == hit.Connection && w.Sent == hit.Sent {
			return w
		}
	}
	return Work{}
}

// counterpart returns the call that has the place of one from another run.
func (t *Traffic) counterpart(c Call) (Call, bool) {
	if all := t.byName[c.Name]; c.nth <= len(all) {
		return t.calls[all[c.nth-1]], true
	}
	return Call{}, false
}

// countLike returns how many calls have the name and the answer of one.
func (t *Traffic) countLike(c Call) (n int) {
	for _, i := range t.byName[c.Name] {
		if t.calls[i].Answer == c.Answer {
			n++
		}
	}
	return n
}

func (t *Traffic) count(counts func(Work) bool) map[Route]int {
	all := map[Route]int{}
	for _, w := range t.work {
		if counts(w) {
			all[w.Route]++
		}
	}
	return all
}

// acceptedWrites returns the calls that may have caused a job.
func (t *Traffic) acceptedWrites() (all []Call) {
	for _, c := range t.calls {
		if c.Writes && c.Error == "" {
			all = append(all, c)
		}
	}
	return all
}

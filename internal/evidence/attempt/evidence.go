package attempt

import (
	"maps"
	"time"

	"whitewater/internal/network/request"
)

// Evidence is what the requests of one run of the suite show about a fault at a request.
type Evidence struct {
	Call   string `json:"call,omitempty"`   // that was hit; "": none, or one of several that were open
	Answer string `json:"answer,omitempty"` // to that call: its status, "ok" or "no reply"
	// AnswerToRepeat is set if the suite has sent that call again. Done then counts the work of both.
	AnswerToRepeat string `json:"answer_to_repeat,omitempty"`
	// Done is how often the callee has served the request for that call or job, and Usual how often it does without faults.
	// Usual is 0 if they cannot be counted.
	Done  int `json:"done,omitempty"`
	Usual int `json:"usual,omitempty"`
	// IsSeries means that the fault has hit many requests. There is no other evidence then.
	IsSeries bool `json:"series,omitempty"`
	// IsWrite means that the request may change data.
	IsWrite bool `json:"write,omitempty"`
	// IsMasked means that the call was answered as usual, although the services have not done the usual work.
	IsMasked bool `json:"masked,omitempty"`
}

func (e Evidence) isDoubled() bool { return e.IsWrite && e.Usual > 0 && e.Done > e.Usual }

// evidence returns that of a hit. "struck" is its call, and may be nil.
func (b *Baseline) evidence(t *Traffic, hit request.Hit, struck *Call) (e Evidence) {
	work := t.workOf(hit)
	e.IsWrite = work.Writes
	var differs bool
	hasGivenUp := hit.GaveUp > 0
	if struck == nil {
		e.Done, e.Usual, differs = b.countInRun(t, work.Route)
	} else {
		e.Call = struck.Name
		e.Answer = struck.Answer
		e.Done, e.Usual, differs = b.countInCall(t, work.Route, *struck)
		hasGivenUp = hasGivenUp || time.Duration(work.Ended-struck.Ended) > shortestDelay
	}
	if hit.Then.Breaks() || hit.Then.Kills() || hasGivenUp {
		isUncounted := e.Usual == 0 && (e.IsWrite || hit.Call != request.NoCall)
		e.IsMasked = differs || e.Done != e.Usual || isUncounted || hasGivenUp
	} else { // its caller has only waited
		e.IsMasked = e.Done > e.Usual || (differs && struck != nil)
	}
	e.IsMasked = e.IsMasked && (struck == nil || b.isUsual(t, *struck, true))
	return e
}

// countInCall returns how often a call has had a request served, how often it usually has, and whether any of its effects differ.
func (b *Baseline) countInCall(t *Traffic, route Route, c Call) (done, usual int, differs bool) {
	before, found := b.last.counterpart(c)
	if !found {
		return 0, 0, false
	}
	within := func(t *Traffic, c Call) map[Route]int {
		return t.count(func(w Work) bool { return w.Call == c.Sent && w.IsDone && (w.Route == route || b.isEffectOfCall(w)) })
	}
	now, then := within(t, c), within(b.last, before)
	return now[route], then[route], !maps.Equal(now, then)
}

// countInRun is countInCall for background work. It can count only the effects of which each run has equally many.
func (b *Baseline) countInRun(t *Traffic, route Route) (done, usual int, differs bool) {
	counts := t.count(Work.isEffect)
	for other, n := range b.stable {
		differs = differs || counts[other] != n
	}
	if b.stable[route] == 0 {
		return 0, 0, differs
	}
	return max(0, 1+counts[route]-b.stable[route]), 1, differs
}

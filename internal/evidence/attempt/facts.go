package attempt

import (
	"cmp"
	"slices"
	"time"

	"whitewater/internal/network/request"
)

// shortestDelay is the least by which a call must be slowed until the time limit of a test comes into question.
const shortestDelay = 200 * time.Millisecond

// mostRefusals bounds the record of a run.
const mostRefusals = 20

// meeting is a run of the suite with its fault, beside the baseline.
type meeting struct {
	*Baseline
	t     *Traffic
	hit   request.Hit // empty if the fault is at no single request
	work  Work        // of that hit; may be empty
	began int64
}

// Compare returns the facts of a run whose fault began at a moment. The hit is empty if that was at no request.
func (b *Baseline) Compare(t *Traffic, hit request.Hit, began int64) Facts {
	f := Facts{Missing: b.Missing(t), Slowed: b.slowed(t, began), IsTangled: hit.Call == request.SeveralCalls}
	m := meeting{Baseline: b, t: t, began: began}
	if hit.Then != "" && !hit.Then.WhileIdle() {
		m.hit = hit
		m.work = t.workOf(hit)
		m.addEvidence(&f)
	}
	mayTellLater := m.mayTellLater(f)
	refused, others := m.errors(mayTellLater || slices.ContainsFunc(t.calls, m.wasHitForGood))
	if len(others) > 0 {
		f.Unexplained = others[0].Error + ", and no outage explains that"
	}
	for _, c := range refused[:min(len(refused), mostRefusals)] {
		f.Refusals = append(f.Refusals, c.Error)
		f.IsDisturbed = f.IsDisturbed || c.Ended < began
	}
	f.Evidence.IsMasked = f.Evidence.IsMasked && (f.Evidence.Call != "" || len(refused) == 0)
	f.Rejection = m.rejection()
	if len(others) > 0 && m.avoidsOnlyTheHit(others[0]) {
		f.Rejection = cmp.Or(f.Rejection, others[0].Error+" without the request that was hit, maybe from a circuit breaker")
	}
	if f.Rejection != "" && f.Evidence.isDoubled() {
		f.MoreWork = []string{m.work.Route.String()}
	}
	m.addRepeat(&f, refused)
	m.addNextRead(&f, refused)
	f.IsUnreadApart = m.isUnreadApart(mayTellLater)
	return f
}

func (m meeting) addEvidence(f *Facts) {
	var struck *Call
	if at := slices.IndexFunc(m.t.calls, func(c Call) bool { return c.Sent == m.hit.Call }); at >= 0 {
		struck = &m.t.calls[at]
		f.Nth = struck.nth
	}
	f.Evidence = m.evidence(m.t, m.hit, struck)
	isDoneLater := struck != nil && struck.Error == "" && m.cameAgain(m.t, m.work, *struck)
	f.IsOfJob = m.hit.Call == request.NoCall || isDoneLater || m.onlyInJobs[m.work.Route]
	f.WasDoneInTime = f.Evidence.Done > f.Evidence.Usual && m.wasDoneInTime(m.t, m.work)
}

// isHit reports whether the fault has hit a call, or may have: several can be open.
func (m meeting) isHit(c Call) bool {
	if m.hit.Call == request.SeveralCalls {
		return !c.Opaque && !c.IsStream && c.isOpenAt(m.hit.Sent)
	}
	return c.Sent == m.hit.Call
}

// slowed gives the call that was delayed most all the time that the calls have lost, because the limit of a test is for their sum.
func (b *Baseline) slowed(t *Traffic, began int64) (slowest Delay) {
	var most, sum, usual time.Duration
	for _, c := range t.calls {
		before, isPlanned := b.last.counterpart(c)
		delay := time.Duration((c.Ended - c.Sent) - (before.Ended - before.Sent))
		if c.Ended < began || c.Unsent || delay < shortestDelay {
			continue
		}
		sum += delay
		if delay > most && (isPlanned || most == 0) { // a control may not have the retry or the poll
			most = delay
			usual = time.Duration(before.Ended - before.Sent)
			slowest = Delay{Call: c.Name, Nth: c.nth}
		}
	}
	slowest.Took = usual + sum
	return slowest
}

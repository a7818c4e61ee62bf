package judge

import (
	"cmp"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/check/session"
	"whitewater/internal/plan"
	"whitewater/pkg/harness/load"
)

// spanOf returns the time that a failure is about.
func (r *run) spanOf(f check.Finding) span {
	when := max(f.When, f.Seen)
	switch {
	case f.Since != 0:
		return span{f.Since, when}
	case when == 0 || f.Check == check.NameAvailability:
		return span{cmp.Or(r.course.Start, r.course.Ready), cmp.Or(r.course.At, load.Forever)}
	case f.Check == "commit-progress":
		return span{when - int64(max(10*r.system.ElectionTimeout(r.plan.Cluster.Flags), 5*time.Second)), when}
	case f.Check == session.NameConvergence:
		return span{when - int64(r.plan.Expect.Recovery.Or(r.system.Patience())), when}
	case f.Check == check.NameFailover:
		return span{when - int64(r.promisedFailover()), when + int64(check.FailoverMargin(r.promisedFailover()))}
	case f.Check == plan.FindOutage:
		return span{when, when + int64(r.system.ElectionTimeout(r.plan.Cluster.Flags))}
	}
	return span{when - 1, when}
}

// explains reports whether trouble lasted long enough to cause a failure: for a third of a wait that ran out, or at the moment of any
// other failure. If that has no moment, any trouble during the load may have caused it.
func (r *run) explains(trouble []span, f check.Finding) bool {
	s := r.spanOf(f)
	s.from = min(s.from, s.to-1)
	if f.Since == 0 && (f.When == 0 || f.Check == check.NameAvailability) {
		lost := covered(trouble, s)
		return lost > 0 && lost >= min(r.starvation(), s.length())
	}
	whole := r.programTime(s)
	lost := whole
	for _, calm := range s.without(trouble) {
		lost -= r.programTime(calm)
	}
	return lost > 0 && lost >= whole/troubleShare
}

// seenBefore reports whether a failure had come to light before a moment. A lost write is dated earlier than it is seen.
func seenBefore(f check.Finding, mono int64) bool { return f.When != 0 && max(f.When, f.Seen) < mono }

// since returns the time of trouble that explains whatever came to light after a moment.
func since(mono int64, f check.Finding) []span {
	if seenBefore(f, mono) {
		return nil
	}
	return always()
}

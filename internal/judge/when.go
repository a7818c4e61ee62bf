package judge

import (
	"cmp"
	"slices"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/check/session"
	"whitewater/internal/cluster"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/load"
)

// timing says which time a failure is about, and how long trouble counts for it.
type timing struct {
	*facts
}

// spanOf returns the time that a failure is about.
func (tm *timing) spanOf(f check.Finding) span {
	when := max(f.When, f.Seen)
	switch {
	case f.Since != 0:
		return span{f.Since, when}
	case when == 0 || f.Check == check.NameAvailability:
		return span{cmp.Or(tm.course.Start, tm.course.Ready), cmp.Or(tm.course.At, load.Forever)}
	case f.Check == "commit-progress":
		return span{when - int64(max(10*tm.system.ElectionTimeout(tm.plan.Cluster.Flags), 5*time.Second)), when}
	case f.Check == session.NameConvergence:
		return span{when - int64(tm.plan.Expect.Recovery.Or(tm.system.Patience())), when}
	case f.Check == check.NameFailover:
		return span{when - int64(tm.promisedFailover()), when + int64(check.FailoverMargin(tm.promisedFailover()))}
	case f.Check == plan.FindOutage:
		return span{when, when + int64(tm.system.ElectionTimeout(tm.plan.Cluster.Flags))}
	}
	return span{when - 1, when}
}

// explains reports whether trouble lasted long enough to cause a failure: for a third of a wait that ran out, or at the moment of any
// other failure. If that has no moment, any trouble during the load may have caused it.
func (tm *timing) explains(trouble []span, f check.Finding) bool {
	s := tm.spanOf(f)
	s.from = min(s.from, s.to-1)
	if f.Since == 0 && (f.When == 0 || f.Check == check.NameAvailability) {
		lost := covered(trouble, s)
		return lost > 0 && lost >= min(tm.starvation(), s.length())
	}
	whole := tm.programTime(s)
	lost := whole
	for _, calm := range s.without(trouble) {
		lost -= tm.programTime(calm)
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

// aftermath returns how long the nodes may need to agree again after trouble, in their own time.
func (tm *timing) aftermath() int64 {
	if tm.system.Nodes == 1 {
		return 0
	}
	return int64(tm.system.ElectionTimeout(tm.plan.Cluster.Flags) * 5 / 2)
}

// troubled returns the times of a kind of trouble that the run is known to have had. Folders of earlier releases have no times, so there
// the trouble covers the whole run.
func (tm *timing) troubled(kind runfolder.TroubleKind) (spans []span) {
	for _, t := range tm.course.Troubles {
		if t.Kind == kind {
			spans = append(spans, span{t.From, tm.later(t.To, tm.aftermath())})
		}
	}
	if len(spans) == 0 {
		return always()
	}
	return spans
}

// absence returns what an exit that the host has caused explains: itself with its last words, and waits until the node was back.
func (tm *timing) absence(e cluster.Exit, f check.Finding, why string) trouble {
	switch {
	case f.Class == check.Liveness || f.Check == plan.FindRestart:
		away := span{e.Mono - exitLag, load.Forever}
		if e.Back != 0 {
			away.to = tm.later(e.Back, tm.aftermath())
		}
		return trouble{spans: []span{away}, why: why}
	case isExit(e, f) || areLastWords(e.Mono, f):
		return trouble{node: e.Node, spans: always(), why: why}
	}
	return trouble{}
}

// untilNextStart explains the waits for a node that the harness has left down after an excused exit. A restart that fails ends that.
func (tm *timing) untilNextStart(e cluster.Exit, f check.Finding, why string) trouble {
	failedAgain := slices.ContainsFunc(tm.course.Problems, func(p runfolder.Problem) bool {
		return p.Where == plan.FindRestart && p.Kind != runfolder.Obstacle && p.When > e.Mono
	})
	if f.Class != check.Liveness || (e.Back == 0 && failedAgain) {
		return trouble{}
	}
	if e.Back != 0 && f.When > e.Back { // the wait went on after the node was back
		return trouble{}
	}
	return tm.absence(e, f, why)
}

package draw

import (
	"slices"
	"strings"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/plan"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
	"whitewater/internal/system"
)

// wait adds what happens between two changes. "begun" is the episode that has just begun; nil: one has ended.
type wait func(t *timeline, begun *episode)

// waits returns the kinds of waits, the more promising ones more often.
func waits() []wait {
	return []wait{forTime, forTime, forOperations, forOperations, forLeader, forLeader, forLeader, forLag, forLine}
}

// await adds a wait of at most some failover times. If the event cannot come, or only slowly, a short time takes its place.
func (t *timeline) await(a *step.Await, failovers float64) {
	switch {
	case t.stalled():
		t.pause += t.between(0.01, 0.6)
	case t.slowed() && !a.Elected.Given():
		t.pause += t.between(0.3, 1.2)
	default:
		t.add(plan.Step{Action: a, Within: yamlfile.Duration(t.style.times(failovers))})
	}
}

// slowed reports whether every write probably needs a node with bad links or a bad disk.
func (t *timeline) slowed() bool {
	return slices.ContainsFunc(t.active, func(e *episode) bool {
		return (e.fault == "toxic" || e.BreaksDisk) && (len(t.active) > 1 || e.Target != selector.Follower && e.Target != selector.Minority)
	})
}

// removes reports whether the other nodes must go on without those of an episode.
func (e *episode) removes() bool {
	return e != nil && e.Bound != "" && (e.Halts || e.Cuts && !slices.Contains(e.Needs, system.ClientFaults))
}

// awaitSuccessor waits for an election if an episode has taken the leader away.
func (t *timeline) awaitSuccessor(e *episode) {
	if e.deposed = e.removes() && e.Target == selector.Leader && t.drawer.System.Has(system.Leader, system.Elections); e.deposed {
		t.await(&step.Await{Elected: selector.Of("not " + e.Bound)}, 3)
	}
}

func forTime(t *timeline, _ *episode) { t.pause += t.between(0.03, 1.5) }

func forOperations(t *timeline, _ *episode) {
	t.await(&step.Await{Ops: stage.OneOf(t.Dice, 1, 5, 20, 60)}, 2)
}

// forLeader waits for an election if one is likely, and sometimes for a few operations of the new leader.
func forLeader(t *timeline, begun *episode) {
	if !begun.removes() || begun.Target != "leader" || !t.drawer.System.Has(system.Leader, system.Elections) {
		forOperations(t, begun)
		return
	}
	begun.deposed = true
	t.await(&step.Await{Elected: selector.Of(selector.Any)}, 2)
	if t.Chance(0.6) {
		t.pause += t.between(0.01, 0.5)
	}
}

// forLag waits until a node is so far behind that it may need a snapshot.
func forLag(t *timeline, begun *episode) {
	if !begun.removes() || begun.Target == "all" || begun.Target == "majority" || t.style.nodes < 3 || !t.drawer.System.Has(system.Commit) {
		forTime(t, begun)
		return
	}
	entries := min(max(50, 2*t.style.cluster.Snapshots), 100)
	t.await(&step.Await{Lagging: step.LogCondition{Of: selector.Of(selector.Any), Entries: entries}}, 3)
}

// forLine waits for any of some lines, after a change that makes nodes print. A single line would seldom come, and so would
// those of unlike services.
func forLine(t *timeline, begun *episode) {
	if len(t.known.Lines) == 0 || t.drawer.scope.Unlike || begun != nil && !begun.removes() {
		forTime(t, begun)
		return
	}
	lines := make([]string, 4)
	for i := range lines {
		lines[i] = stage.OneOf(t.Dice, t.known.Lines...)
	}
	t.await(&step.Await{Printed: step.Printed{Of: selector.Of(selector.Any), Line: strings.Join(lines, "|")}}, 0.7)
}

// awaitSteadyState lets the start-up jobs of services end in the wait with which a plan begins. Only a fault of the first start precedes that.
func (t *timeline) awaitSteadyState() {
	for _, st := range t.steps[:min(2, len(t.steps))] {
		if first, waits := st.Action.(*step.Await); waits {
			first.Steady = true
			return
		}
	}
}

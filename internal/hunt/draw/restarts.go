package draw

import (
	"fmt"
	"slices"

	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
	"whitewater/internal/system"
)

// takeDown ends nodes by a kill, a clean stop or a power loss.
func (t *timeline) takeDown(target string) *episode {
	t.count++
	e := t.episode(move{Move: stage.Move{Halts: true}})
	e.Target, e.Bound = target, fmt.Sprintf("N%d", t.count)
	target = t.drawer.scope.Narrow(target)
	var f stage.Fault = &fault.Kill{Targeted: stage.On(target)}
	if t.drawer.Allows("stop") && !t.stalled() && t.Chance(0.35) { // without a majority, a leader may wait long for a successor
		f = &fault.Stop{Targeted: stage.On(target)}
	} else if slices.ContainsFunc(t.style.moves, func(m move) bool { return m.OnDisk }) && t.drawer.Allows("power") && t.Chance(0.5) {
		f = &fault.Power{Targeted: stage.On(target)} // only if the disks are watched anyway, which is costly
	}
	t.start(e, f, e.Bound)
	t.active = append(t.active, e)
	return e
}

// oneByOne takes each node down once, and calls "after" each time. The leader comes first or last.
func (t *timeline) oneByOne(after func(*episode)) {
	done, leaderFirst := "", t.Chance(0.4)
	for i := range t.style.nodes {
		target := oneNode
		switch fixed, last := t.drawer.System.Has(system.FixedLeader), i == t.style.nodes-1; {
		case !t.drawer.System.Has(system.Leader):
		case leaderFirst && i == 0, !leaderFirst && last && fixed:
			target = selector.Leader
		case !leaderFirst && !last && (fixed || !t.stalled()):
			target = selector.Follower
		}
		e := t.takeDown(target + done)
		e.Target, done = target, done+" not "+e.Bound
		after(e)
	}
}

// rollingRestart restarts the nodes in turn, as an upgrade does.
func rollingRestart(t *timeline, _ *episode) {
	t.oneByOne(func(e *episode) {
		t.pause += t.between(0.01, 0.3)
		t.close(e)
		t.await(&step.Await{Ops: stage.OneOf(t.Dice, 1, 20)}, 3)
	})
}

// outage takes the nodes down one after the other, so that each knows more than the one before. Most often those that know least come back
// first, and serve for a while without the others.
func outage(t *timeline, _ *episode) {
	t.oneByOne(func(*episode) { t.await(&step.Await{Ops: stage.OneOf(t.Dice, 5, 20, 60)}, 3) })
	if t.Chance(0.4) {
		t.Shuffle(len(t.active), func(i, j int) { t.active[i], t.active[j] = t.active[j], t.active[i] })
	}
	if sys := t.drawer.System; !stage.StartsAlone(sys) && !sys.Has(system.FixedLeader) { // one node alone may not become ready
		var names []string
		for _, e := range t.active[:t.style.nodes/2+1] {
			names = append(names, e.Bound)
		}
		t.add(plan.Step{Action: &step.Restart{Targeted: stage.Targeted{Selector: selector.Of(names...)}}})
		t.active = t.active[len(names):]
	} else {
		t.close(t.vitalOr(t.active[0]))
	}
	for t.await(&step.Await{Ops: 20}, 3); len(t.active) > 0; t.await(&step.Await{Ops: 20}, 3) {
		t.close(t.active[0])
	}
}

package draw

import (
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
	"whitewater/internal/system"
)

// lull ends a plan with a fault at a peak of the load, after which the clients do almost nothing. The system must then recover by itself.
// Under load, the next write or snapshot frees a node that is stuck, and nobody notices.
func (t *timeline) lull() {
	t.await(&step.Await{Ops: 20}, 3)
	m := cutting()
	if halting := t.style.having(func(m move) bool { return m.Halts && m.InJepsen && !m.Latent }); len(halting) > 0 && t.Chance(0.25) {
		m = stage.OneOf(t.Dice, halting...)
	} else { // all clients must be free for the peak
		t.pace(step.LoadPause)
		t.pause += t.between(0.2, 0.4)
	}
	t.pins.crowd = true
	e := t.openAt(m, stage.OneOf(t.Dice, t.leaderMostly(3)...), "")
	t.pace(step.LoadBurst)
	t.pause += t.between(0.03, 0.1)
	t.pace(step.LoadTrickle)
	t.pins.free(t)
	t.awaitSuccessor(e)
	t.await(&step.Await{Ops: stage.OneOf(t.Dice, 3, 8, 15)}, 3)
	if t.drawer.System.Has(system.Upkeep) && !t.stalled() && t.Chance(0.75) {
		t.act("not "+e.Bound, "")
	}
	t.close(e)
}

// idle lets the clients rest, so that timers run out and connections go stale. Often nodes restart meanwhile. Then all clients come at once.
func idle(t *timeline, _ *episode) {
	t.pace(step.LoadPause)
	t.pause += t.between(0.1, 2)
	if t.drawer.System.Has(system.Disk) && t.drawer.Allows("kill") && t.Chance(0.6) {
		down := t.takeDown(stage.OneOf(t.Dice, t.style.targets...))
		t.pause += t.between(0.05, 1)
		t.close(down)
		t.pause += t.between(0.05, 1)
	}
	t.pace(step.LoadBurst)
	t.await(&step.Await{Ops: 20}, 3)
}

func (t *timeline) pace(l step.Load) { t.add(plan.Step{Action: &l}) }

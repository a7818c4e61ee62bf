package draw

import (
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
)

// pair begins a move while the nodes disagree. First one node is cut off, and the others go on without it. A follower then lags, and an
// old leader has writes that nobody else has. So all that is acknowledged meanwhile rests on a bare majority, and the move hits that.
func (t *timeline) pair(m move) {
	first := t.openAt(cutting(), stage.OneOf(t.Dice, t.leaderMostly(2)...), "")
	t.awaitSuccessor(first)
	if t.Chance(0.8) {
		t.await(&step.Await{Ops: stage.OneOf(t.Dice, 2, 5, 20, 60)}, 3)
	}
	t.attendDuring(first)
	second := t.openAt(m, stage.OneOf(t.Dice, selector.Leader, selector.Leader, selector.Leader, selector.Follower), first.Bound)
	if t.Chance(0.5) {
		t.wait(second)
	}
	if len(second.end) > 0 && t.Chance(0.5) { // the others go on again, and the first node misses that, too
		t.close(second)
		t.await(&step.Await{Ops: stage.OneOf(t.Dice, 5, 20)}, 3)
	}
	t.close(first)
	if len(t.active) > 0 && t.Chance(0.6) { // the first node must now take part
		t.await(&step.Await{Ops: stage.OneOf(t.Dice, 1, 5, 20)}, 3)
	}
	for len(t.active) > 0 {
		t.close(t.active[0])
	}
	t.attendAfter(first)
	if t.Chance(0.7) {
		t.await(&step.Await{Ops: stage.OneOf(t.Dice, 5, 20)}, 3)
	} else {
		t.pause += t.between(0.02, 0.5)
	}
	t.pins.release(t)
}

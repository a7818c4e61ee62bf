package draw

import (
	"slices"

	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
	"whitewater/internal/system"
)

const ailRounds = 3

// ail lets a node get worse so slowly that nobody reacts, and then takes it away for a moment. Nodes seldom fail without warning. When this
// one is back, much that is out of date is still on its way.
func (t *timeline) ail() {
	creeping := t.style.having(func(m move) bool { return m.Creeps })
	blows := t.style.having(func(m move) bool { return m.InJepsen && m.Halts && !m.Forgets && !m.Graceful }) // the node keeps its memory
	for range ailRounds {
		first := t.openAt(stage.OneOf(t.Dice, creeping...), stage.OneOf(t.Dice, t.leaderMostly(5)...), "")
		t.pause += t.between(0.6, 1.5)
		m := stage.OneOf(t.Dice, t.style.moves...)
		if len(blows) > 0 && (m.Alone || t.Chance(0.7)) {
			m = stage.OneOf(t.Dice, blows...)
		}
		if !m.Alone {
			t.same = first
			second := t.open(m)
			t.same = nil
			t.awaitSuccessor(second)
			t.pause += t.between(0.03, 0.2)
			t.close(second)
		}
		t.pause += t.between(0.8, 1.4)
		t.close(first)
		t.pins.release(t)
		t.await(&step.Await{Ops: 40}, 3)
	}
}

// leaderMostly returns targets among which the leader is so many times as likely as a follower. The others cannot go on without a fixed
// leader, so that is left out.
func (t *timeline) leaderMostly(times int) []string {
	if t.drawer.System.Has(system.FixedLeader) {
		times = 0
	}
	return append(slices.Repeat([]string{selector.Leader}, times), selector.Follower)
}

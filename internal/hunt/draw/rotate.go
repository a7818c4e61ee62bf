package draw

import (
	"slices"

	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
	"whitewater/internal/system"
)

// movesUnderRotation returns the moves of a plan that rotates: cuts alone, or also one of the moves that can make a node forget.
func movesUnderRotation(r stage.Dice, possible []move) []move {
	forgetting := slices.DeleteFunc(slices.Clone(possible), func(m move) bool { return !m.Forgets })
	forgetting = slices.CompactFunc(forgetting, func(a, b move) bool { return a.fault == b.fault })
	if slices.ContainsFunc(forgetting, func(m move) bool { return m.fault == "power" }) { // it takes all that a kill takes, and more
		forgetting = slices.DeleteFunc(forgetting, func(m move) bool { return m.fault == "kill" })
	}
	if len(forgetting) == 0 || r.Chance(0.25) {
		return []move{cutting()}
	}
	return []move{stage.OneOf(r, forgetting...)}
}

// rotate moves a cut from one minority to the next, and never lets all nodes meet. Two majorities in a row then have as few nodes in common
// as possible, and every promise rests on what these nodes remember. The move of the style hits one of them.
func (t *timeline) rotate() {
	away := t.cutAway(stage.OneOf(t.Dice, t.leaderMostly(1)...), "")
	hasty, fixed := t.Chance(0.5), t.drawer.System.Has(system.FixedLeader)
	for range t.style.episodes/2 + 2 {
		t.letServe(away, hasty)
		var shared, next *episode
		if m := t.style.moves[0]; m.Forgets && t.Chance(0.75) {
			target := selector.Leader // a fixed one is in every majority
			if !fixed {
				target = stage.OneOf(t.Dice, t.leaderMostly(2)...)
			}
			shared = t.openAt(m, target, away.Bound)
		}
		if shared != nil && shared.Bound != "" {
			next = t.cutAway("all not "+shared.Bound, away.Bound)
			if fixed {
				next.Target = selector.Follower
			}
		} else {
			next = t.cutAway(stage.OneOf(t.Dice, t.leaderMostly(2)...), away.Bound)
		}
		t.close(away)
		if away = next; shared != nil && len(shared.end) > 0 {
			t.close(shared)
		}
	}
	t.letServe(away, false)
	t.close(away)
	t.attendAfter(away)
	t.pins.release(t)
}

// cutAway cuts off nodes other than the spared ones. In a larger cluster, one node would leave the majorities too much in common.
func (t *timeline) cutAway(target, spared string) *episode {
	if t.style.nodes >= 5 && t.drawer.System.Has(system.Elections) && (target == selector.Leader || target == selector.Follower) {
		target = selector.Minority
	}
	return t.openAt(cutting(), target, spared)
}

// letServe waits until the nodes that are not away have served clients. In haste, that may be only until they have a leader.
func (t *timeline) letServe(away *episode, hasty bool) {
	if t.awaitSuccessor(away); away.deposed && hasty && t.Chance(0.6) {
		return
	}
	if hasty {
		t.await(&step.Await{Ops: stage.OneOf(t.Dice, 1, 2, 4)}, 3)
	} else {
		t.await(&step.Await{Ops: stage.OneOf(t.Dice, 5, 20, 40)}, 3)
	}
}

package draw

import (
	"fmt"
	"slices"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/plan"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
	"whitewater/internal/system"
)

func upkeep(t *timeline, e *episode) {
	sys := t.drawer.System
	for i := range sys.Nodes {
		if sys.Serves(i) || sys.Votes(i) {
			e.Among = append(e.Among, sys.Roles.Of(i).Name)
		}
	}
	target := t.aim(e)
	t.act(target, e.Bound)
}

// act carries out one of the system's own actions.
func (t *timeline) act(on, as string) {
	act := &step.Act{Action: stage.OneOf(t.Dice, t.drawer.System.Upkeep()...), On: selector.Of(t.drawer.scope.Narrow(on))}
	t.add(plan.Step{Action: act, As: as, Within: yamlfile.Duration(t.style.times(2) + time.Second)})
}

// transfer hands the lead on, and often back. A node that leads again may still have state from the last time.
func transfer(t *timeline, _ *episode) {
	if len(t.active) > 0 || t.Chance(0.5) {
		t.handTo(selector.Selector{})
		return
	}
	former := fmt.Sprintf("N%d", t.count)
	t.bind(selector.Leader, former)
	t.handTo(selector.Selector{})
	t.await(&step.Await{Ops: stage.OneOf(t.Dice, 1, 5, 40)}, 2)
	t.handTo(selector.Of(former))
}

func (t *timeline) handTo(to selector.Selector) {
	if !t.stalled() {
		t.add(plan.Step{Action: &step.Transfer{To: to}, Within: yamlfile.Duration(t.style.times(1.5))})
	}
}

const (
	mostSpares = 3
	mostNodes  = 9
)

// changeMembers adds a spare, removes a member, or does both. The cluster has at most one member more than at first, and one less only
// for a moment.
func changeMembers(t *timeline, _ *episode) {
	remove := selector.Of(stage.OneOf(t.Dice, selector.Leader, selector.Follower))
	t.last = nil // its node may be the removed one
	if t.grown {
		t.grown = false
		t.add(plan.Step{Action: &step.Members{Remove: remove}})
		return
	}
	if t.spares == mostSpares || t.style.nodes+t.spares >= mostNodes {
		return
	}
	t.spares++
	spare := stage.On(fmt.Sprintf("n%d", t.style.nodes+t.spares))
	change := &step.Members{Add: spare.Selector}
	switch allSound := !slices.ContainsFunc(t.style.moves, func(m move) bool { return m.Latent || m.BreaksDisk }); {
	case allSound && t.Chance(0.25):
		t.add(plan.Step{Action: &step.Members{Remove: remove}})
		t.await(&step.Await{Ops: 20}, 3)
	case t.Chance(0.3):
		change.Remove = remove
	default:
		t.grown = true
	}
	t.add(plan.Step{Action: &step.Start{Targeted: spare}})
	t.add(plan.Step{Action: change})
}

// attention is what else happens to the nodes of a plan's faults. An operator turns to the node that is in trouble.
type attention int

const (
	leftAlone  attention = iota
	maintained           // it gets an action of the system, during its fault or just after
	promoted             // it gets the lead as soon as it is back
	relapsing            // it goes down again while it catches up
)

func (d Drawer) attentions(nodes int) []attention {
	all, sys := []attention{leftAlone, leftAlone}, d.System
	if sys.Has(system.Upkeep) && !d.scope.Unlike {
		all = append(all, maintained)
	}
	if sys.Has(system.Can(system.ActionTransfer), system.Leader) && !d.scope.Unlike && nodes > 1 {
		all = append(all, promoted)
	}
	if sys.Has(system.Disk) && d.Allows("kill") && !sys.NeedsMajority {
		all = append(all, relapsing)
	}
	return all
}

// attends draws whether the nodes of an episode get attention now. They must be known, and able to run.
func (t *timeline) attends(e *episode) bool {
	return e.Bound != "" && len(e.end) > 0 && !e.AtPoint && !e.mayBeUnnamed && !e.Errs && !e.Latent && t.Chance(0.6)
}

// attendDuring may act on nodes whose fault has just begun.
func (t *timeline) attendDuring(e *episode) {
	if t.style.attention == maintained && !e.Halts && !t.stalled() && !t.diskBroken() && len(t.active) == 1 && t.attends(e) {
		t.act(e.Bound, "")
	}
}

// attendAfter may act on nodes whose fault has just ended.
func (t *timeline) attendAfter(e *episode) {
	if len(t.active) > 0 || !t.attends(e) {
		return
	}
	switch t.style.attention {
	case maintained:
		t.act(e.Bound, "")
	case promoted:
		if e.Target == selector.Follower || e.deposed {
			t.pause += t.between(0.02, 0.3)
			t.handTo(selector.Of(e.Bound))
		}
	case relapsing:
		for range stage.OneOf(t.Dice, 1, 1, 2) {
			t.pause += t.between(0.005, 0.5)
			t.close(t.takeDown(e.Bound))
		}
	case leftAlone:
	}
}

package draw

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
	"whitewater/internal/system"
	"whitewater/pkg/harness/load"
)

const surveyTime = 300 * time.Millisecond

// deposes reports whether a cut can replace the leader.
func (d Drawer) deposes(s *style) bool {
	return s.nodes >= 3 && d.Allows(check.FaultPartition) && !d.System.NeedsMajority &&
		!d.scope.Unlike && d.System.Has(system.Peers, system.Leader, system.Elections)
}

// surveyFunctions sometimes shows the hunt which functions run in each situation.
func (t *timeline) surveyFunctions() {
	sys := t.drawer.System
	if t.known.SurveyChance == 0 || !t.drawer.Allows(check.FaultFailpoint) || sys.Traits().SoundHardware || !t.Chance(t.known.SurveyChance) {
		return
	}
	survey := func(situation, nodes string, d time.Duration) {
		t.add(plan.Step{Name: stage.SurveyPrefix + situation, Action: &step.Survey{Of: selector.Of(t.drawer.scope.Narrow(nodes)), For: yamlfile.Duration(d)}})
	}
	switch {
	case t.drawer.scope.Unlike:
		for _, role := range sys.Roles {
			if role.IsExposed() {
				survey(role.Name, "1 "+role.Name, surveyTime)
			}
		}
	case sys.Has(system.Leader) && t.style.nodes > 1:
		survey(selector.Follower, selector.Follower, surveyTime)
		survey(selector.Leader, selector.Leader, surveyTime)
	default:
		survey(selector.All, oneNode, surveyTime)
	}
	if t.drawer.deposes(&t.style) && t.style.pattern == holding {
		leader := t.nodeIn(selector.Leader)
		cut := t.isolate(leader)
		survey(stage.InElection, "not "+leader.Bound, t.style.times(1))
		t.close(cut)
		survey(stage.OnReturn, leader.Bound, t.style.times(1))
	}
}

// maybeHolding gives some plans the pattern that holds functions.
func (d Drawer) maybeHolding(r stage.Dice, s *style) {
	if d.knowsFunctions && len(s.moves) > 0 && d.Allows(check.FaultFailpoint) && d.deposes(s) && s.pattern != looping && r.Chance(0.17) {
		s.pattern, s.load.Rate = holding, cmp.Or(s.load.Rate, 400)
		if s.load.Mix[string(load.Append)] > 0 { // a race harms one operation, and a put would soon overwrite the evidence
			s.load.Mix = map[string]int{string(load.Get): 1, string(load.Append): 3}
		}
	}
}

// holdAcross holds one thread after another while the cluster changes. What the thread has checked is then out of date, and the other
// threads of its node know better.
func (t *timeline) holdAcross() {
	situations := slices.DeleteFunc(append(slices.Repeat([]string{selector.Leader}, 6), selector.Follower, stage.InElection, stage.OnReturn),
		func(s string) bool { return len(t.known.Functions[s]) == 0 })
	for range min(max(4, int(10*time.Second/t.style.failover)), 12) {
		if len(situations) == 0 {
			return
		}
		t.holdRound(stage.OneOf(t.Dice, situations...))
		t.pins.release(t)
		t.await(&step.Await{Ops: 20}, 3)
	}
}

// holdRound replaces the leader, and holds a thread from a situation until all nodes have met again.
func (t *timeline) holdRound(situation string) {
	leader := t.nodeIn(selector.Leader)
	var held *episode
	holdIn := func(now, nodes string) {
		if now == situation {
			t.count++
			held = t.episode(move{})
			f := &fault.Failpoint{Of: selector.Of(t.drawer.scope.Narrow(nodes)), Function: t.takeFunction(now), Then: check.ThenStall}
			f.StartIn(&held.Episode)
		}
	}
	holdIn(selector.Leader, leader.Bound)
	holdIn(selector.Follower, selector.Follower)
	cut := t.isolate(leader)
	holdIn(stage.InElection, "not "+leader.Bound)
	if situation == selector.Leader || situation == stage.OnReturn {
		t.await(&step.Await{Elected: selector.Of("not " + leader.Bound)}, 3)
	} else { // the election may need the held thread
		t.pause += t.between(0.5, 1)
	}
	t.close(cut)
	holdIn(stage.OnReturn, leader.Bound)
	t.pause += t.between(0.4, 1)
	t.close(held)
}

// takeFunction draws a function, which the plan does not draw again while it has others.
func (t *timeline) takeFunction(situation string) string {
	all := maps.Clone(t.known.Functions)
	name := all.Draw(t.Dice, situation)
	if len(all[situation]) > 1 {
		all[situation] = slices.DeleteFunc(slices.Clone(all[situation]), func(f stage.Function) bool { return f.Name == name })
	}
	t.known.Functions = all
	return name
}

// nodeIn names the node that has a role now.
func (t *timeline) nodeIn(role string) *episode {
	t.count++
	e := t.episode(move{})
	t.forced = role
	e.Bind()
	t.forced = ""
	return e
}

// isolate cuts off the node of an episode in both directions.
func (t *timeline) isolate(node *episode) *episode {
	t.count++
	e := t.episode(cutting())
	e.Start(&fault.Partition{Groups: []selector.Selector{selector.Of(node.Bound), selector.Of(selector.Rest)}})
	return e
}

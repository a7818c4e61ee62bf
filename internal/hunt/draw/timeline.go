package draw

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
	"whitewater/internal/system"
)

// timeline collects the steps of a plan.
type timeline struct {
	stage.Dice
	drawer Drawer
	style  style
	known  repertoire.Known
	kind   stage.Dice // chooses between faults at requests and others
	round  int        // 0 for the first steps of a plan

	steps  []plan.Step
	pause  time.Duration // before the next step
	paused time.Duration // before all steps so far
	count  int           // of episodes so far
	active []*episode    // oldest first
	last   *episode      // the last that has named its nodes
	pins   pins
	spares int
	grown  bool // the cluster has one member more than at first

	forgotten int // connections, in the earlier rounds

	effective    bool // it has a fault that will probably have an effect
	slowDisks    bool // throughout the plan
	crashedFirst bool // a fault of the first start is among the steps

	forced, spared string   // if set: the role that the next episode aims at, and the nodes that it leaves alone
	same           *episode // if set: the next episode aims at its nodes

	unguided bool // neither clients nor power losses follow what the nodes do
}

func (t *timeline) fill() {
	t.add(plan.Step{Action: &step.Await{Ops: t.style.load.Preload + stage.OneOf(t.Dice, 10, 40, 100)}})
	if len(t.style.moves) == 0 {
		t.pause = max(4*time.Second, t.style.times(4))
		t.await(&step.Await{Ops: 200}, 2)
		return
	}
	t.surveyFunctions()
	if len(t.known.Points) == 0 && t.round == 0 {
		t.survey()
	}
	background := t.background()
	switch t.style.pattern {
	case holding:
		t.holdAcross()
	case rotating:
		t.rotate()
	case looping:
		t.loop()
	case ailing:
		t.ail()
	case mixed, paired:
		t.mix()
		t.ensureEffect()
	}
	if t.close(background); t.style.lull {
		t.lull()
		return
	}
	if t.drawer.System.Traits().SettlesAlone && t.style.nodes > 1 && t.drawer.Allows("partition") && t.Chance(0.5) { // the clients end during this cut
		t.open(cutting())
		t.active = nil // such nodes serve without a majority
		t.await(&step.Await{Ops: 20}, 2)
	}
}

// mix begins and ends the episodes of a plan in any order that they allow.
func (t *timeline) mix() {
	for left := t.style.episodes; left > 0 || len(t.active) > 0; {
		m := stage.OneOf(t.Dice, t.style.moves...)
		if left > 0 && t.style.pattern == paired && !m.Alone && len(t.active) == 0 {
			left -= 2
			t.pair(m)
		} else if left > 0 && t.admits(m) && (len(t.active) == 0 || t.Chance(0.6)) {
			left -= 1 + m.extra
			t.begin(m)
		} else {
			t.end()
		}
	}
}

// works reports whether a move will probably have an effect. Many programs never read a clock or look up a name, so these faults are in
// doubt from the beginning. And two services may never talk.
func (t *timeline) works(m move) bool {
	had, begun := t.known.Effects[m.fault]
	return m.fault != "" && !m.OfServices && m.fault != "dns" && (had || !begun && !m.OnClock)
}

// ensureEffect adds an episode if all faults so far may meet nothing, which would make the run unknown.
func (t *timeline) ensureEffect() {
	others := t.style.having(func(m move) bool { return t.works(m) && m.InJepsen })
	if t.effective || len(others) == 0 || !slices.ContainsFunc(t.style.moves, func(m move) bool { return m.fault != "" }) {
		return
	}
	for t.begin(stage.OneOf(t.Dice, others...)); len(t.active) > 0; {
		t.end()
	}
}

// background sometimes makes links or disks a little slow throughout the plan. On one machine they are far faster than between real ones,
// which leaves races almost no time.
func (t *timeline) background() *episode {
	e, sys := &episode{}, t.drawer.System
	if sys.Has(system.Peers) && t.style.nodes > 1 && t.drawer.Allows("toxic") && t.Chance(0.3) {
		t.count++
		latency := float64(t.little() / time.Millisecond)
		t.start(e, &fault.Toxic{Type: "latency", Attributes: map[string]float64{"latency": latency, "jitter": latency}}, "")
	}
	cutsPower := slices.ContainsFunc(t.style.moves, func(m move) bool { return m.OnDisk && m.Halts })
	breaksDisks := slices.ContainsFunc(t.style.moves, func(m move) bool { return m.fault == "disk" })
	if t.slowDisks = cutsPower && sys.Has(system.Data) && t.drawer.Allows("disk") && t.Chance(0.4) && !breaksDisks; t.slowDisks {
		t.count++
		t.start(e, &fault.Disk{Of: selector.Of(t.drawer.scope.Narrow(stage.OneOf(t.Dice, "all", "all", "1 all"))), Slow: yamlfile.Duration(t.little())}, "")
	}
	return e
}

// little returns a delay that leaves the service running. A long failover time comes from timers, and says nothing about how long a
// request takes, so it does not lengthen the delay. And all clients must be served in time even if the system handles them one by one.
func (t *timeline) little() time.Duration {
	const least, most = 2 * time.Millisecond, 50 * time.Millisecond
	drawn := time.Duration(float64(t.between(0.01, 0.08)) * min(1, float64(system.UsualFailover)/float64(t.style.failover)))
	turn := time.Duration(t.style.load.RequestTimeout) / time.Duration(2*max(1, t.style.load.Clients))
	return max(least, min(drawn, turn, most)).Round(time.Millisecond)
}

// admits reports whether a move can begin beside the active episodes.
func (t *timeline) admits(m move) bool {
	if t.drawer.scope.Unlike && len(t.active) > 0 && (m.AtPoint || m.AtFunction) { // the work that leads there may be held up
		return false
	}
	if len(t.active) >= t.style.overlap || t.stalled() && !t.admitsSecond(m) || m.Graceful && t.diskBroken() {
		return false
	}
	return !slices.ContainsFunc(t.active, func(e *episode) bool {
		return m.Alone || m.Halts && e.Errs || m.BreaksDisk && e.BreaksDisk && m.fault == e.fault
	})
}

// diskBroken reports whether calls on files may now hang or fail, which prevents a clean exit.
func (t *timeline) diskBroken() bool {
	return slices.ContainsFunc(t.active, func(e *episode) bool { return e.BreaksDisk })
}

// stalled reports whether the active episodes probably leave no majority. Waiting for a leader or for operations then wastes time.
func (t *timeline) stalled() bool {
	lost := 0
	for _, e := range t.active {
		switch {
		case t.drawer.System.Has(system.FixedLeader) && e.Target != selector.Follower && (e.Halts || e.Cuts):
			return true
		case !e.Halts && !e.Cuts:
		case e.Target == "all" || e.Target == "majority" && e.Halts:
			return true
		case e.Target == "minority" || e.Target == "majority":
			lost += t.style.nodes / 2
		default:
			lost++
		}
	}
	return lost > 0 && (2*lost >= t.style.nodes || t.drawer.scope.Unlike) // clients may need any service
}

// wait draws what happens before the next change.
func (t *timeline) wait(begun *episode) {
	if t.stalled() && t.drawer.scope.Unlike { // often long enough for the others to give up a request or a lease
		t.pause += t.between(0.1, 2)
		return
	}
	if t.stalled() {
		t.pause += t.between(0.01, 0.6)
		return
	}
	stage.OneOf(t.Dice, t.style.waits...)(t, begun)
}

// begin begins an episode, and usually waits.
func (t *timeline) begin(m move) {
	e := t.open(m)
	// Without a wait, the next fault begins or an older one ends at the same moment.
	if len(t.active) < 2 && t.Chance(0.85) || t.Chance(0.5) {
		t.wait(e)
	}
	t.attendDuring(e)
}

// end ends the oldest episode or the newest, and usually waits.
func (t *timeline) end() {
	e := t.active[0]
	if t.Chance(t.style.nesting) {
		e = t.active[len(t.active)-1]
	}
	e = t.vitalOr(e)
	t.close(e)
	t.attendAfter(e)
	switch {
	case t.drawer.System.NeedsMajority: // the node must be back before the next is hit
		t.pause += t.style.times(1)
		t.await(&step.Await{Ops: 20}, 3)
	case len(t.active) == 0 && (t.drawer.scope.Unlike || t.Chance(0.6)):
		t.await(&step.Await{Ops: stage.OneOf(t.Dice, 5, 20, 60)}, 3)
	case t.Chance(0.8):
		t.wait(nil)
	}
	t.pins.release(t)
}

func (t *timeline) open(m move) *episode {
	t.count++
	e := t.draw(m)
	t.effective = t.effective || t.works(m)
	if e.Bound != "" && !e.mayBeUnnamed {
		t.last = e
	}
	if e.Bound != "" && (m.Forgets || m.BreaksDisk) {
		t.pins.readFrom(t, e)
	}
	if len(e.end) > 0 {
		t.active = append(t.active, e)
	}
	return e
}

// isVital reports whether an episode has taken a fixed leader away. Nothing goes on without it, and other nodes may not even start.
func (t *timeline) isVital(e *episode) bool {
	return e.removes() && e.Target == selector.Leader && t.drawer.System.Has(system.FixedLeader)
}

// vitalOr returns the episode that must end first, or else e.
func (t *timeline) vitalOr(e *episode) *episode {
	needed := func(other *episode) bool { return t.isVital(other) || t.dependsOn(e, other) }
	if i := slices.IndexFunc(t.active, needed); i >= 0 && e.Halts {
		return t.active[i]
	}
	return e
}

// openAt begins an episode at a target. "spared" names nodes that it leaves alone; "": none.
func (t *timeline) openAt(m move, target, spared string) *episode {
	t.forced, t.spared = target, spared
	defer func() { t.forced, t.spared = "", "" }()
	return t.open(m)
}

func (t *timeline) close(e *episode) {
	t.active = slices.DeleteFunc(t.active, func(other *episode) bool { return other == e })
	// A wait for operations can end at once, but an election takes its time.
	awaited := e.Cuts && e.Target == selector.Leader && t.style.pattern == rotating
	if !e.Halts && t.pause == 0 && t.steps[len(t.steps)-1].Key() != "await" && (e == t.last || e.mayBeUnnamed) { // otherwise the fault would meet nothing
		t.pause = t.between(0.1, 0.5)
	} else if left := t.style.times(0.15) - (t.paused + t.pause - e.began); !e.Halts && !awaited && len(e.end) > 0 && left > 0 {
		t.pause += left
	}
	for _, st := range e.end {
		if len(t.active) > 0 && (!t.isVital(e) || t.diskBroken()) { // a node may not become ready now
			st.Within = yamlfile.Duration(t.style.times(2) + time.Second)
		}
		t.add(st)
	}
	// A node may stop serving after an error, until it is restarted. And the pages of a failed sync stay in memory, so only a power loss shows
	// that they are gone.
	if e.FailsCalls {
		t.await(&step.Await{Ops: 20}, 2)
		t.count++
		after := &episode{}
		t.start(after, &fault.Power{Targeted: stage.On(e.Bound)}, "")
		t.close(after)
	}
	if e.Latent && len(t.active) == 0 && !t.unguided && t.style.pattern != rotating && t.Chance(0.7) {
		t.relyOn(e)
	}
}

func (t *timeline) add(st plan.Step) {
	st.After, t.paused, t.pause = yamlfile.Duration(t.pause), t.paused+t.pause, 0
	t.steps = append(t.steps, st)
}

// start adds the step that begins the fault of an episode, and gives the episode the step that heals it.
func (t *timeline) start(e *episode, f stage.Fault, as string) {
	name, within := t.name(f), cmp.Or(e.Within, t.style.times(2)+time.Second)
	t.add(plan.Step{Name: name, Action: f, As: as, Within: yamlfile.Duration(within)})
	e.began, e.end = t.paused, append(e.end, plan.Step{Action: new(fault.Heal(name))})
}

func (t *timeline) bind(target, as string) {
	t.add(plan.Step{Action: &step.Bind{Targeted: stage.On(target)}, As: as, Within: yamlfile.Duration(t.style.times(2) + time.Second)})
}

func (t *timeline) name(f stage.Fault) string { return fmt.Sprintf("%s-%d", f.Key(), t.count) }

// aim draws the target of an episode, and a name for its nodes. Often these are the nodes of the last episode, because many bugs need two
// faults on one node.
func (t *timeline) aim(e *episode, but ...string) string {
	e.Bound = fmt.Sprintf("N%d", t.count)
	unfit := func(target string) bool {
		return slices.Contains(but, target) || !t.suits(e, target)
	}
	if t.same != nil {
		e.Target = t.same.Target
		return t.same.Bound
	}
	if t.forced != "" {
		e.Target = t.forced
		if among := t.targetsAmong(e, but); t.forced == oneNode && len(among) > 0 {
			e.Target = "1 " + t.drawer.serviceOf(stage.OneOf(t.Dice, among...)).Name
		}
		if t.spared != "" {
			return t.drawer.scope.Narrow(e.Target + " not " + t.spared)
		}
		return t.drawer.scope.Narrow(e.Target)
	}
	if l := t.last; l != nil && t.Chance(0.25) && !unfit(l.Target) && !(l.Halts && slices.Contains(t.active, l)) {
		e.Target = l.Target
		return l.Bound
	}
	if e.Target = stage.OneOf(t.Dice, t.style.targets...); unfit(e.Target) {
		all := t.drawer.targets(t.style.nodes)
		e.Target = all[0]
		if fit := slices.DeleteFunc(all, unfit); t.drawer.scope.Unlike && len(fit) > 0 {
			e.Target = stage.OneOf(t.Dice, fit...)
		} else if among := t.targetsAmong(e, but); len(among) > 0 {
			e.Target = among[0]
		}
	}
	return t.drawer.scope.Narrow(e.Target)
}

// between returns a multiple of the failover time. Each order of magnitude is equally likely.
func (t *timeline) between(least, most float64) time.Duration {
	return t.style.times(least * math.Pow(most/least, t.Float64()))
}

// relyOn takes away other nodes for a while, so that a majority needs the nodes of an episode, and one of them may become the leader.
func (t *timeline) relyOn(e *episode) {
	t.await(&step.Await{Ops: 20}, 2)
	t.count++
	others := &episode{move: move{Move: stage.Move{Halts: true}}}
	t.start(others, &fault.Kill{Targeted: stage.On("minority not " + e.Bound)}, "")
	t.await(&step.Await{Ops: 20}, 2)
	t.close(others)
}

// survey shows the hunt the points of a restart and of the system's actions.
func (t *timeline) survey() {
	sys := t.drawer.System
	if !sys.Has(system.Disk) || t.drawer.NoDisks != nil || sys.Traits().SoundHardware || !t.drawer.Allows("power") {
		return
	}
	if sys.Has(system.Upkeep) {
		t.add(plan.Step{Action: &step.Act{On: selector.Of(t.drawer.scope.Narrow(oneNode))}})
	}
	target := oneNode
	if t.drawer.scope.Unlike && !sys.NeedsMajority { // each has its own points
		target = selector.All
	}
	t.add(plan.Step{Name: "power-0", Action: &fault.Power{Targeted: stage.On(t.drawer.scope.Narrow(target))}})
	t.add(plan.Step{Action: new(fault.Heal("power-0"))})
	t.await(&step.Await{Ops: 20}, 3)
}

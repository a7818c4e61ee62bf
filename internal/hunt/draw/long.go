package draw

import (
	"math"
	"slices"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/network/request"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
	"whitewater/internal/system"
)

// shortestSkip is about where the faults of other plans end.
const shortestSkip = 6 * time.Second

// pace returns the time of which all waits are multiples. Where skips can outlast a slow failover, no plan waits for it. But the
// failover of a leader is judged by the requests of the clients, which rest during a skip.
func (d Drawer) pace(failover time.Duration) time.Duration {
	leads := d.System.NeedsMajority || d.System.Has(system.Elections, system.Clients)
	if d.Skips() && !leads && 2*shortestSkip < failover && failover <= time.Duration(d.System.LongestTimeout) {
		return system.UsualFailover
	}
	return failover
}

// canLast reports whether time can be skipped during a move: it takes nodes away at once, and leaves nothing in flight.
func canLast(m move) bool {
	return slices.Contains([]string{"pause", "partition", "kill", "stop", "power"}, m.fault) && (m.Halts || m.Cuts) && m.act == nil && !m.Stays
}

// choosesLong reports whether this plan has long faults. Every third has.
func (t *timeline) choosesLong() bool {
	return t.drawer.Skips() && t.known.Number%3 == 2 && len(t.style.having(canLast)) > 0
}

// outlast draws a few faults, one after the other, that last up to the system's longest time-out. The first takes one node away for all
// of that time. A pause is the most promising, because its node goes on as if no time had passed.
func (t *timeline) outlast() {
	t.style.pattern, t.style.targets = mixed, t.drawer.targets(t.style.nodes)
	t.add(plan.Step{Action: &step.Await{Ops: t.style.load.Preload + 20}})
	t.add(plan.Step{Action: &step.Skip{For: yamlfile.Duration(shortestSkip)}}) // a worker without a port counts as ready while it still starts
	t.await(&step.Await{Ops: 20}, 3)
	all, longest := t.style.having(canLast), t.drawer.System.PastTimeouts()
	first := t.style.having(func(m move) bool { return canLast(m) && m.fault == "pause" })
	if len(first) == 0 || t.known.Number%2 == 1 {
		first = all
	}
	if t.pauseAtWrites(longest) {
		return
	}
	t.pause += t.between(0.1, 1)
	t.lastFor(t.openAt(stage.OneOf(t.Dice, first...), oneNode, ""), longest)
	for range t.IntN(3) {
		share := math.Pow(min(1, float64(shortestSkip)/float64(longest)), t.Float64()) // each order of magnitude is equally likely
		t.lastFor(t.open(stage.OneOf(t.Dice, all...)), time.Duration(share*float64(longest)).Round(time.Second))
	}
}

// pauseAtWrites may let long pauses begin at the writes of services, and reports whether it has. At a random moment, a worker seldom holds
// a job. Workers come first: a service that clients call holds no lease.
func (t *timeline) pauseAtWrites(length time.Duration) bool {
	const most = 3
	isCalled := func(service string) bool {
		return slices.ContainsFunc(t.known.Aims, func(a repertoire.Aim) bool { return a.To == service })
	}
	writes := slices.DeleteFunc(slices.Clone(t.known.Aims), func(a repertoire.Aim) bool { return a.Then != request.PauseCaller || !a.Writes || a.Empty })
	if len(writes) == 0 || t.Chance(0.4) {
		return false
	}
	for i, a := range writes { // short pauses say nothing about long ones
		writes[i] = repertoire.Aim{Aim: a.Aim, Planned: a.Outlasted, Writes: !isCalled(a.From)}
	}
	for _, r := range t.requestsFor(leastWorn(t.Dice, writes, most, func(repertoire.Aim) bool { return true })) {
		r.For = 0
		t.count++
		e := &episode{move: move{Move: stage.Move{Halts: true}}}
		t.start(e, &r, "")
		t.lastFor(e, length)
	}
	return true
}

// lastFor ends an episode after a skip. The load runs before and after it.
func (t *timeline) lastFor(e *episode, length time.Duration) {
	k := step.SkipFor(length)
	k.Stride = min(k.Stride, yamlfile.Duration(t.style.times(0.1)))
	t.pause += t.between(0.1, 0.5)
	t.add(plan.Step{Action: k})
	t.pause += t.between(0.2, 1)
	t.close(e)
	t.pause += t.style.times(1)
	t.await(&step.Await{Ops: 20}, 3)
	t.pins.release(t)
}

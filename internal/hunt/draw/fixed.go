package draw

import (
	"slices"

	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// InFixed reports whether [Drawer.Fixed] draws a kind of fault.
func InFixed(kind string) bool {
	return slices.ContainsFunc(moves(), func(m move) bool { return m.fault == kind && m.InJepsen })
}

// Fixed draws a plan in Jepsen's manner, to compare the search with: any of Jepsen's kinds of faults, one at a time, begins and ends at fixed
// intervals, under the system's usual settings and load. The interval is two failover times, which is shorter than Jepsen's ten seconds.
func (d Drawer) Fixed(seed uint64) (*plan.Plan, error) {
	const episodes = 5
	d = d.scoped(source(seed, 60), nil)
	w := d.Workloads()[0]
	s := style{
		nodes: d.nodes(), failover: d.System.Failover.Or(system.UsualFailover), targets: d.targets(d.nodes()),
		load: plan.LoadSpec{Clients: 8, Keys: 4, Rate: 200, Workload: w.Name}, expect: repertoire.AtLeastOne(w),
	}
	if d.System.Has(system.Snapshots) {
		s.cluster.Snapshots = 100
	}
	jepsens := slices.DeleteFunc(moves(), func(m move) bool {
		return d.whyNot(m) != "" || s.nodes < m.LeastNodes || !m.InJepsen
	})
	t := &timeline{Dice: source(seed, 2), drawer: d, style: s, unguided: true}
	for t.count = 1; t.count <= episodes; t.count++ {
		t.pause = s.times(2)
		e := t.draw(stage.OneOf(t.Dice, jepsens...))
		t.pause = s.times(2)
		for _, st := range e.end {
			t.add(st)
		}
	}
	return d.complete(s, t.steps, seed)
}

package draw

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
	"whitewater/internal/workload"
	"whitewater/pkg/harness/load"
)

// style is what stays the same throughout a plan.
type style struct {
	cluster  plan.ClusterSpec
	load     plan.LoadSpec
	expect   plan.Expect
	workload workload.Workload
	nodes    int
	failover time.Duration // with the settings; all times are multiples of it

	possible []move // each as often as its weight says
	moves    []move
	waits    []wait
	targets  []string // selectors
	overlap  int      // the most episodes at a time
	episodes int
	nesting  float64 // how often the newest episode ends first
	pattern  pattern

	attention attention
	lull      bool // the plan ends with almost no load: see lull.go
}

// having returns the possible moves that have a property.
func (s *style) having(property func(move) bool) []move {
	return slices.DeleteFunc(slices.Clone(s.possible), func(m move) bool { return !property(m) })
}

// pattern is the way in which the episodes of a plan follow each other.
type pattern int

const (
	mixed    pattern = iota // in any order
	paired                  // each happens while another node is cut off: see pair.go
	holding                 // a thread is held while the leader changes: see functions.go
	rotating                // some minority is always cut off: see rotate.go
	looping                 // a node crashes at one point again and again: see loop.go
	ailing                  // a node gets worse, and then fails: see ail.go
)

func (d Drawer) style(r stage.Dice) style {
	s := style{overlap: stage.OneOf(r, 1, 2, 2, 2, 3), episodes: 5 + r.IntN(6), nesting: stage.OneOf(r, 0.1, 0.5, 0.9)}
	d.drawCluster(r, &s)
	s.failover = d.pace(s.failover)
	d.drawLoad(r, &s)
	for _, m := range moves() {
		if d.whyNot(m) == "" && s.nodes >= m.LeastNodes {
			s.possible = append(s.possible, slices.Repeat([]move{m}, m.Weight)...)
		}
	}
	d.drawPattern(r, &s)
	// Some bugs need no fault, but many operations. One server alone has few other kinds.
	if len(s.possible) == 0 || r.Chance(0.05) || d.System.Nodes == 1 && r.Chance(0.25) {
		s.load.Rate = 0
		return s
	}
	for range stage.OneOf(r, 1, 2, 2, 3, 3, 4, 6) {
		s.moves = append(s.moves, stage.OneOf(r, s.possible...))
	}
	if s.nodes%2 == 0 && d.whyNot(cutting()) == "" && !d.scope.Unlike { // only such a cluster can fall into halves
		s.moves = append(s.moves, cutting())
	}
	if s.pattern == rotating {
		s.moves = movesUnderRotation(r, s.possible)
		s.load.Rate = stage.OneOf(r, s.load.Rate, 50)
	}
	hasPoints := slices.ContainsFunc(s.moves, func(m move) bool { return m.AtPoint })
	// Most points belong to snapshots.
	if d.System.Has(system.Snapshots) && (r.Chance(0.6) && !(s.lull && r.Chance(0.4)) || hasPoints) {
		s.cluster.Snapshots = stage.OneOf(r, 10, 10, 20, 20, 50, 50, 200)
	}
	for range 3 {
		s.waits = append(s.waits, stage.OneOf(r, waits()...))
		s.targets = append(s.targets, stage.OneOf(r, d.targets(s.nodes)...))
	}
	if hasPoints && s.nodes >= 3 && s.pattern != rotating && s.pattern != ailing && !d.scope.Unlike && !d.System.NeedsMajority && r.Chance(0.25) {
		s.pattern = looping
		s.load.Rate, s.load.Clients, s.cluster.Snapshots = 0, 32, 0 // with many snapshots, a node would catch up without its log
		s.load.RequestTimeout, s.load.Deadline = max(s.load.RequestTimeout, loopTimeout), max(s.load.Deadline, loopTimeout)
	}
	return s
}

// drawPattern draws how the episodes follow each other, and how the plan ends.
func (d Drawer) drawPattern(r stage.Dice, s *style) {
	sys := d.System
	if s.attention = stage.OneOf(r, d.attentions(s.nodes)...); sys.NeedsMajority {
		s.overlap = 1
		return
	}
	if s.nodes < 3 || d.scope.Unlike || !sys.Has(system.Peers, system.Leader) {
		return
	}
	switch {
	case d.Allows("partition") && s.nodes%2 == 1 && r.Chance(0.35):
		s.pattern = rotating
	case sys.Has(system.Elections) && len(s.having(func(m move) bool { return m.Creeps })) > 0 && r.Chance(0.2):
		s.pattern = ailing
		// Many clients wait for the slow node. The others must still meet on the same keys.
		s.load.Clients, s.load.Keys, s.load.Rate = 32, min(s.load.Keys, 2), cmp.Or(s.load.Rate, 400)
	case d.Allows("partition") && r.Chance(0.45):
		s.pattern = paired
	}
	if s.lull = d.Allows("partition") && sys.Has(system.Clients, system.Commit) && r.Chance(0.3); s.lull {
		s.load.Clients, s.episodes = max(s.load.Clients, stage.OneOf(r, 16, 32, 32)), s.episodes-1
	}
}

// targets returns the selectors that faults can have, the more promising ones more often.
func (d Drawer) targets(nodes int) []string {
	switch {
	case d.scope.Unlike:
		return serviceTargets(d.System)
	case d.System.NeedsMajority && d.System.Has(system.Leader):
		return []string{"leader", "follower"}
	case d.System.NeedsMajority:
		return []string{"1 all"}
	case d.System.Has(system.FixedLeader, system.Leader) && nodes > 1: // a plan must know whether the leader is away
		return []string{"leader", "leader", "follower", "follower", "all"}
	case nodes < 3:
		return []string{"1 all", "all"}
	case !d.System.Has(system.Leader):
		return []string{"1 all", "1 all", "1 all", "minority", "majority", "all"}
	}
	return []string{"leader", "leader", "leader", "leader", "leader", "follower", "follower", "1 all", "minority", "majority", "all", "all"}
}

// drawCluster switches settings on. It favours those that make runs faster, and avoids those that make them larger.
func (d Drawer) drawCluster(r stage.Dice, s *style) {
	sys := d.System
	s.failover, s.nodes = sys.Failover.Or(system.UsualFailover), d.nodes()
	for _, name := range slices.Sorted(maps.Keys(sys.Vary)) {
		setting, chance := sys.Vary[name], 0.5
		if setting.Nodes != 0 && s.nodes != sys.Nodes {
			continue
		} else if setting.Nodes != 0 && setting.Nodes < sys.Nodes {
			chance = 0.2
		} else if setting.Nodes != 0 {
			chance = 0.1
		} else if setting.Failover != 0 && setting.Failover.Or(0) < s.failover && s.failover == sys.Failover.Or(system.UsualFailover) {
			chance = 0.9
		}
		if r.Chance(chance) {
			s.cluster.Vary = append(s.cluster.Vary, name)
			s.failover, s.nodes = setting.Failover.Or(s.failover), cmp.Or(setting.Nodes, s.nodes)
		}
	}
	if sizes := sizesBetween(sys); s.nodes == sys.Nodes && len(sizes) > 0 && r.Chance(0.15) {
		s.nodes = max(stage.OneOf(r, sizes...), stage.OneOf(r, sizes...)) // the smallest survive no fault
		s.cluster.Nodes = s.nodes
	}
}

// sizesBetween returns the numbers of nodes that lie between those of the system's file, if a size needs no other change.
func sizesBetween(sys *system.System) (sizes []int) {
	named := []int{sys.Nodes}
	for _, setting := range sys.Vary {
		if setting.Nodes != 0 && len(setting.Args)+len(setting.Env) == 0 && sys.Has(system.Peers) && !sys.Has(system.Groups) {
			named = append(named, setting.Nodes)
		}
	}
	for n := slices.Min(named); n < slices.Max(named); n++ {
		if !slices.Contains(named, n) && (n > 2 || !sys.NeedsMajority) {
			sizes = append(sizes, n)
		}
	}
	return sizes
}

// leastTimeout keeps a busy machine from making every request time out.
const leastTimeout = 200 * time.Millisecond

func (d Drawer) drawLoad(r stage.Dice, s *style) {
	timeout := max(leastTimeout, s.times(stage.OneOf(r, 0.4, 1, 1, 4)))
	s.load = plan.LoadSpec{
		Clients: stage.OneOf(r, 4, 8, 16, 16, 32), Keys: stage.OneOf(r, 1, 2, 4, 16), Rate: stage.OneOf[float64](r, 100, 200, 200, 400, 0),
		RequestTimeout: yamlfile.Duration(timeout), Deadline: yamlfile.Duration(timeout * stage.OneOf[time.Duration](r, 1, 6, 6)),
	}
	w := stage.OneOf(r, d.Workloads()...)
	s.workload, s.load.Workload = w, w.Name
	s.load.Mix = drawMix(r, w, d.System)
	s.expect = repertoire.AtLeastOne(w)
}

// drawMix scales the weights of a workload, and leaves out some optional operations. The first and one other always stay.
func drawMix(r stage.Dice, w workload.Workload, sys *system.System) map[string]int {
	kinds := sys.Client.Kinds()
	usable := slices.DeleteFunc(slices.Clone(w.Promising(sys.Promises).Operations), func(op workload.Operation) bool {
		return op.Weight == 0 || !slices.Contains(kinds, op.Kind)
	})
	if len(usable) < 2 {
		return nil
	}
	mix, stays := map[string]int{}, 1+r.IntN(len(usable)-1)
	for i, op := range usable {
		feedsCAS := op.Kind == load.Put && slices.Contains(kinds, load.CAS) && !slices.Contains(kinds, workload.Create)
		if !op.Optional || i == 0 || i == stays || r.Chance(0.7) || feedsCAS {
			mix[string(op.Kind)] = op.Weight * stage.OneOf(r, 1, 1, 4)
		}
	}
	return mix
}

// times returns a multiple of the failover time.
func (s *style) times(factor float64) time.Duration {
	return max(time.Millisecond, time.Duration(factor*float64(s.failover)).Round(time.Millisecond))
}

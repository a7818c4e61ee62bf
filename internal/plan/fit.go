package plan

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/base/yamlfile"
	"whitewater/internal/cluster"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
	"whitewater/internal/workload"
)

// Missing returns what the scenario needs and the system does not have. nil: the scenario can run.
func (s *Plan) Missing(sys *system.System) []string {
	if s.NeedsProxy(sys) {
		return nil
	}
	return s.missing(sys)
}

// NeedsProxy reports whether a system that asks for machines can run the scenario only without them. The runner then uses the proxy.
func (s *Plan) NeedsProxy(sys *system.System) bool {
	return sys.NeedsMachines() == "" && len(s.missing(sys)) > 0 && len(s.missing(sys.WithoutMachines())) == 0
}

func (s *Plan) missing(sys *system.System) []string {
	var missing []string
	fitted := s.Fit(sys)
	needs := fitted.needs(s.Cluster.Nodes)
	if optional := s.optional(); !sys.Has(optional...) {
		if _, err := fitted.Checked(); err != nil { // a step that is left out names something that another one uses
			needs = append(needs, optional...)
		}
	}
	for _, need := range needs {
		text := system.DescribeLack(sys, need)
		if need == system.Elections && sys.Has(system.Services) { // none of them is a fixed leader
			text = system.Leader.Describe()
		}
		if need.IsRole() { // it may be mistyped
			text += ", which the file lacks; a step can name " + selector.Choices(sys)
		}
		if need == system.Disk && sys.Traits().Generated {
			text = "nodes that keep their data on disk or in a service (--durable)"
		}
		if !sys.Has(need) && !slices.Contains(missing, text) {
			missing = append(missing, text)
		}
	}
	if LimitsErrors(s) && !sys.Has(system.Clients) && !sys.Has(system.TestCommands, system.Packets) {
		missing = append(missing, "requests that it can count (client, or tests with machines: true)")
	}
	if fitted.lacksReplicas(sys) {
		missing = append(missing, "a service with several replicas (count, nodes, or deploy.replicas in a compose file)")
	}
	var options cluster.Options
	if fitted.Prepare(&options); options.Disks && sys.Traits().Generated {
		missing = append(missing, "disks that can fail, which only a system file gives")
	}
	if least := sys.LeastNodes(); fitted.Cluster.Nodes < least {
		missing = append(missing, fmt.Sprintf("a way to run with %s (its roles and placeholders need %d)", plural.Count(fitted.Cluster.Nodes, "node"), least))
	}
	if n := s.Cluster.Nodes; s.takesAllGroups(sys) && n > sys.Voters() {
		missing = append(missing, fmt.Sprintf("a way to run with %s (its groups have %d)", plural.Count(n, "node"), sys.Voters()))
	} else if !s.takesAllGroups(sys) && sys.Has(system.Services) && n != 0 && n != sys.Voters() && (n != sys.Nodes || s.Failover != 0 && sys.Voters() > 0) {
		missing = append(missing, fmt.Sprintf("a way to run with %s (each service has a fixed count)", plural.Count(n, "node")))
	}
	if most, all := system.MaxNodes(sys), fitted.Cluster.Nodes+fitted.Cluster.Spares; all > most {
		missing = append(missing, fmt.Sprintf("a way to run with %d nodes (the limit is %d)", all, most))
	}
	if s.Load.Data.Within(sys.Client.MostData()) != s.Load.Data {
		missing = append(missing, "clients that can store the keys and values of load.data (client: data)")
	}
	if w, err := workload.Named(s.Load.Workload); err == nil && sys.Has(system.Clients) {
		if lacks := w.Lacks(sys.Client.Kinds()); lacks != "" {
			missing = append(missing, lacks)
		}
	}
	return missing
}

// Needs returns the abilities that the scenario uses with a system, whether the system has them or not.
func (s *Plan) Needs(sys *system.System) []system.Ability { return s.Fit(sys).needs(s.Cluster.Nodes) }

// optional returns the abilities that steps name under `if`.
func (s *Plan) optional() (all []system.Ability) {
	Walk(s.Timeline, func(st *Step) {
		for _, a := range st.If {
			all = append(all, system.Ability(a))
		}
	})
	return all
}

// needs returns the abilities that the plan needs. "nodes" is the number of nodes that the scenario itself asks for.
func (s *Plan) needs(nodes int) []system.Ability {
	var all []system.Ability
	for _, name := range s.Requires {
		all = append(all, system.Ability(name))
	}
	for _, name := range s.Cluster.Vary {
		all = append(all, system.HasSetting(name))
	}
	for _, c := range []struct {
		given bool
		need  system.Ability
	}{
		{len(s.Cluster.Flags) > 0 || s.Cluster.Mutant != "", system.Flags},
		{nodes > 1, system.Peers},
		{s.Load.SharedClient, system.GoClient},
		{s.Load.Workload != "", system.Clients},
		{s.Load.Template != "", system.TestCommands},
		{s.CheckQuorum, system.CheckQuorum},
		{s.Cluster.Snapshots > 0, system.Snapshots},
		{s.Cluster.Spares > 0, system.Can(system.ActionAdd)},
		{s.Expect.Elections != nil, system.Leader},
	} {
		if c.given {
			all = append(all, c.need)
		}
	}
	Walk(s.Timeline, func(st *Step) {
		if st.Action != nil {
			all = append(all, st.Action.Needs()...)
		}
		if st.Repeat != nil {
			all = append(all, st.Repeat.EachReplica.Needs()...)
		}
		if st.Process != "" {
			all = append(all, system.HasProcess(st.Process))
		}
		for _, effect := range slices.Sorted(maps.Keys(st.Effect)) {
			all = append(all, map[string][]system.Ability{
				stage.EffectLeaders: {system.Leader, system.Elections},
				stage.EffectTerms:   {system.Term}, stage.EffectLost: {system.Leader, system.Term},
			}[effect]...)
		}
	})
	return all
}

// Fit returns the plan as it runs with a system: with its number of nodes, without the steps whose `if` it does not meet, and, if the
// scenario is general, with times that suit it. Fitting the result again changes nothing.
func (s Plan) Fit(sys *system.System) *Plan {
	s.Cluster.Nodes, s.Cluster.Mutant = cmp.Or(s.Cluster.Nodes, sys.Varied(s.Cluster.Vary).Nodes), CurrentName(s.Cluster.Mutant)
	if sys.Has(system.Services) { // the scenario's number is that of the nodes that elect a leader
		s.Cluster.Nodes = sys.Nodes
	}
	if s.takesAllGroups(sys) {
		s.Cluster.Nodes = sys.Varied(s.Cluster.Vary).Nodes
	}
	f := &fitting{sys: sys, suits: time.Duration(s.Failover)}
	s.Timeline, s.Expect.Recovery = f.steps(s.Timeline), f.limit(s.Expect.Recovery)
	if s.Failover != 0 {
		s.Failover = max(s.Failover, yamlfile.Duration(sys.Failover.Or(system.UsualFailover)))
		if b := s.Expect.Elections; b != nil && !sys.Has(system.StableLeader) {
			s.Expect.Elections = &Bounds{Min: b.Min}
		}
		if sys.Has(system.FixedLeader) {
			s.Expect.Elections = nil
		}
	}
	return &s
}

// takesAllGroups reports whether the scenario is general, and runs with all nodes of a system with groups, which cannot do with fewer.
func (s *Plan) takesAllGroups(sys *system.System) bool {
	return s.Failover != 0 && s.Cluster.Spares == 0 && sys.Has(system.Groups)
}

// fitting adapts steps to a system.
type fitting struct {
	sys     *system.System
	suits   time.Duration // the failover time for which the steps were written; 0: their times are absolute
	dropped bool          // a step has been left out
}

func (f *fitting) stretch(d time.Duration) time.Duration {
	if f.suits == 0 {
		return d
	}
	return f.sys.Stretch(d, f.suits).Round(time.Millisecond)
}

// limit adapts a time limit. A general scenario never demands a faster recovery than the system promises.
func (f *fitting) limit(d yamlfile.Duration) yamlfile.Duration {
	if d == 0 || f.suits == 0 {
		return d
	}
	return max(yamlfile.Duration(f.stretch(time.Duration(d))), f.sys.Recovery)
}

func (f *fitting) steps(steps []Step) (fitted []Step) {
	for _, st := range steps {
		if f.dropped { // positions no longer give the names that other steps may use
			st.ID, st.numbered = st.Seed(), ""
		}
		if slices.ContainsFunc(st.If, func(a string) bool { return !f.sys.Has(system.Ability(a)) }) {
			f.dropped = true
			continue
		}
		st.At, st.After, st.Within = yamlfile.Duration(f.stretch(time.Duration(st.At))), yamlfile.Duration(f.stretch(time.Duration(st.After))), f.limit(st.Within)
		if a, ok := st.Action.(stage.Stretchable); ok {
			st.Action = a.Stretched(f.stretch)
		}
		if r := st.Repeat; r != nil {
			st.Repeat = r.with(f.steps(r.Steps))
			if len(st.Repeat.Steps) == 0 {
				continue
			}
		}
		fitted = append(fitted, st)
	}
	return fitted
}

// Demands reports whether a time limit of the plan is a promise: the system's own, or one that the scenario sets in absolute terms. Only
// missing such a limit is a failure. "limit" is the value in the plan; 0 if it sets none.
func (s *Plan) Demands(sys *system.System, limit yamlfile.Duration) bool {
	return sys.PromisesTime() || limit != 0 && s.Failover == 0
}

// Prepare sets the options that the plan's actions need of their cluster.
func (s *Plan) Prepare(o *cluster.Options) {
	s.Cluster.prepare(o)
	Walk(s.Timeline, func(st *Step) {
		if a, ok := st.Action.(stage.Preparing); ok {
			a.Prepare(o)
		}
	})
	o.Clients = o.Clients || s.namesClients()
}

// namesClients reports whether a fault hits the clients. Otherwise they call the nodes directly.
func (s *Plan) namesClients() bool {
	return HasStep(s, func(st *Step) bool {
		return st.Action != nil && slices.Contains(st.Action.Needs(), system.ClientFaults)
	})
}

// MovesClocks reports whether a step moves the clock of a node.
func (s *Plan) MovesClocks() bool {
	var o cluster.Options
	s.Prepare(&o)
	return o.Clocks
}

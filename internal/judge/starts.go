package judge

import (
	"cmp"
	"maps"
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/evidence/crash"
	"whitewater/internal/system"
)

// missingName explains the exit of a process that could never look up a name which it may need to start. Compose starts the dependencies
// of a service first. Only the engine does not, and it starts only services with a restart policy. A written scenario has asked
// for that start, as docker restart would.
func (r *run) missingName(f check.Finding) []trouble {
	if !r.system.Compose || !r.plan.BestEffort || crash.IsSanitizer(f.Said) {
		return nil
	}
	for _, e := range r.course.Exits {
		if e.Started != 0 && !e.Restarted && e.Node == f.Node && (isExit(e, f) || areLastWords(e.Mono, f)) {
			if lack := r.lackedName(e); lack != "" {
				return because("but it was started while " + lack + ", which can cause that")
			}
		}
	}
	return nil
}

// lackedName says why a name was missing from the start of a process to its exit; "" if none was.
func (r *run) lackedName(e cluster.Exit) string {
	nodes := system.NodeNames(r.system, r.system.Nodes)
	own := slices.Index(nodes, e.Node)
	if own < 0 {
		return ""
	}
	sameStack := func(node string) bool {
		i := slices.Index(nodes, node)
		return i >= 0 && r.system.StackOf(i) == r.system.StackOf(own)
	}
	down := map[string]bool{}
	for _, f := range r.course.Faults {
		if f.Kind == check.FaultDNS && f.Effect["hits"] > 0 && slices.ContainsFunc(f.Nodes, sameStack) && f.From <= e.Started && e.Started < f.End() && e.Mono-exitLag <= f.End() {
			return f.Name + " disturbed its look-ups"
		}
		for _, o := range f.Outages {
			if to := cmp.Or(o.To, f.End()); f.Kills() && o.From <= e.Started && e.Started < to && e.Mono-exitLag <= to {
				down[o.Node] = true
			}
		}
	}
	for _, service := range slices.Sorted(maps.Keys(r.system.Roles.Of(own).DependsOn)) {
		if !slices.ContainsFunc(r.system.Roles.Named(service).NodeNames(), func(node string) bool { return !down[node] }) {
			return service + " was down and had no name"
		}
	}
	return ""
}

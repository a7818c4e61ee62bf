package draw

import (
	"slices"
	"strings"

	"whitewater/internal/plan/selector"
	"whitewater/pkg/harness/system"
)

// oneNode selects any one node that is not spared.
const oneNode = "1 all"

// serviceTargets returns the selectors for a system of services. Each service is equally likely, however many nodes it has. No selector
// counts a majority, because unlike nodes have none.
func serviceTargets(sys *system.System) []string {
	targets := []string{oneNode} // the first is the fallback, which suits every fault
	for _, role := range sys.Roles {
		switch {
		case !role.IsExposed():
		case role.Size() == 1 || role.Size() == sys.Nodes || sys.NeedsMajority:
			targets = append(targets, slices.Repeat([]string{"1 " + role.Name}, 3)...)
		default:
			targets = append(targets, "1 "+role.Name, "1 "+role.Name, role.Name)
		}
	}
	if sys.Has(system.Leader, system.Majority) {
		targets = append(targets, slices.Repeat([]string{selector.Leader}, len(targets)/2)...)
	}
	if !sys.NeedsMajority {
		targets = append(targets, selector.All)
	}
	return targets
}

// suits reports whether a move can act on the nodes of a target. A fault of files needs a service that has some.
func suits(sys *system.System, m move, target string) bool {
	role := serviceOf(sys, target)
	return role.HasData() || m.AtFunction || !m.BreaksDisk && !m.AtPoint
}

// mayFollow reports whether a move can take over the nodes that a target has selected. Any one node may be one without files.
func mayFollow(sys *system.System, m move, target string) bool {
	return sys.Has(system.Copies) || serviceOf(sys, target).Name != "" || !m.BreaksDisk && !m.AtPoint
}

// servesAlone reports whether a target is one node that clients call.
func servesAlone(sys *system.System, target string) bool {
	if sys.Has(system.Copies) {
		return slices.Contains([]string{selector.Leader, selector.Follower, oneNode}, target)
	}
	for i := range sys.Nodes {
		if sys.Serves(i) && (target == "1 "+sys.Roles.Of(i).Name || target == selector.Leader && sys.Votes(i)) {
			return true
		}
	}
	return false
}

// serviceOf returns the service whose nodes a target names; the zero value if there is none.
func serviceOf(sys *system.System, target string) system.Role {
	return sys.Roles.Named(strings.TrimPrefix(target, "1 "))
}

// processesOf returns the names of the processes that all nodes of a target have.
func processesOf(sys *system.System, target string) []string {
	if sys.Has(system.Copies) {
		return sys.ProcessNames()
	}
	for i := range sys.Nodes {
		if sys.Roles.Of(i).Name == serviceOf(sys, target).Name || target == selector.Leader && sys.Votes(i) {
			return sys.Of(i).ProcessNames()
		}
	}
	return []string{system.MainProcess}
}

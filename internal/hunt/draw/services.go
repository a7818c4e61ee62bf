package draw

import (
	"slices"
	"strings"

	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// oneNode selects any one node that is not spared.
const oneNode = "1 all"

// serviceTargets returns the selectors for unlike nodes. Each service is equally likely, however many nodes it has. No selector
// counts a majority, because unlike nodes have none.
func serviceTargets(sys *system.System) (targets []string) {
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

// suits reports whether an episode can act on the nodes of a target now. A fault of files needs a service that has some, and a service
// cannot halt twice.
func (t *timeline) suits(e *episode, target string) bool {
	if !t.drawer.scope.Unlike {
		return true
	}
	role := t.drawer.serviceOf(target)
	taken := func(other *episode) bool {
		name := t.drawer.serviceOf(other.Target).Name
		return other.Halts && (name == role.Name || name == "" || role.Name == "")
	}
	if len(e.Among) > 0 && !slices.Contains(e.Among, role.Name) || slices.ContainsFunc(t.active, taken) {
		return false
	}
	return role.HasData() || e.AtFunction || !e.BreaksDisk && !e.AtPoint
}

// targetsAmong returns the targets in the services that an episode is limited to; none if it has no such limit. The rest of its fault
// relies on that limit: the other group of a partition, for example, is a different service.
func (t *timeline) targetsAmong(e *episode, but []string) []string {
	if !t.drawer.scope.Unlike {
		return nil
	}
	return slices.DeleteFunc(serviceTargets(t.drawer.System), func(target string) bool {
		return slices.Contains(but, target) || !slices.Contains(e.Among, t.drawer.serviceOf(target).Name)
	})
}

// admitsSecond reports whether a move can begin while one service is away. A fault of links or disks may then meet nothing, but another
// service can still halt.
func (t *timeline) admitsSecond(m move) bool {
	return t.drawer.scope.Unlike && m.Halts && len(t.active) == 1 && t.active[0].Target != selector.All &&
		slices.ContainsFunc(serviceTargets(t.drawer.System), func(target string) bool { return t.suits(&episode{move: m}, target) })
}

// dependsOn reports whether the nodes of an episode cannot be started while another lasts.
func (t *timeline) dependsOn(e, other *episode) bool {
	role := t.drawer.serviceOf(e.Target)
	condition := role.DependsOn[t.drawer.serviceOf(other.Target).Name]
	lacksName := other.fault == "dns" || t.drawer.System.Compose && other.Halts && condition != ""
	return !role.IsSupervised() && (lacksName || other.Halts && condition == system.Healthy)
}

// serviceOf returns the service whose nodes a target names; the zero value if there is none.
func (d Drawer) serviceOf(target string) system.Role {
	return d.System.Roles.Named(strings.TrimPrefix(target, "1 "))
}

// holdsFor reports whether each node that a target can select has a property.
func (d Drawer) holdsFor(target string, has func(node int) bool) bool {
	sys, service := d.System, d.serviceOf(target).Name
	return stage.EveryTarget(sys, func(i int) bool {
		return service != "" && sys.Roles.Of(i).Name != service || target == selector.Leader && !sys.Votes(i) || has(i)
	})
}

// servesAlone reports whether a target is one node that clients call.
func (d Drawer) servesAlone(target string) bool {
	return (target == selector.Leader || target == selector.Follower || strings.HasPrefix(target, "1 ")) && d.holdsFor(target, d.System.Serves)
}

// processesOf returns the names of the processes that all nodes of a target have.
func (d Drawer) processesOf(target string) (names []string) {
	for _, own := range d.System.Kinds() {
		for _, name := range own.ProcessNames() {
			if !slices.Contains(names, name) && d.holdsFor(target, func(i int) bool { return slices.Contains(d.System.Of(i).ProcessNames(), name) }) {
				names = append(names, name)
			}
		}
	}
	return names
}

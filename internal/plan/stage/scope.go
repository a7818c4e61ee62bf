package stage

import (
	"cmp"
	"slices"
	"strings"

	"whitewater/internal/plan/selector"
	"whitewater/internal/system"
)

// Scope is the part of a system at which a drawn plan aims.
type Scope struct {
	// Unlike says that its nodes cannot stand in for each other. Otherwise they are voters, and go on as long as a majority does.
	Unlike bool
	Others []string // the services that the plan leaves alone, although the file does not spare them
}

// Narrow limits an item of a selector that chooses among all nodes to those in the scope.
func (s Scope) Narrow(item string) string {
	if !selector.Of(item).Names(selector.All) {
		return item
	}
	for _, other := range s.Others {
		if !slices.Contains(strings.Fields(item), other) {
			item += " not " + other
		}
	}
	return item
}

// EveryTarget reports whether each node that faults choose has a property.
func EveryTarget(sys *system.System, has func(node int) bool) bool {
	for i := range sys.Nodes {
		if sys.Roles.Of(i).IsExposed() && !has(i) {
			return false
		}
	}
	return true
}

// StartsAlone reports whether nodes become ready without the others. A node that must answer for that may need a majority.
func StartsAlone(sys *system.System) bool {
	return EveryTarget(sys, func(i int) bool { return cmp.Or(sys.Roles.Of(i).Ready, &sys.Of(i).Ready).Output != "" })
}

// Exposed returns those of the services that faults choose.
func Exposed(sys *system.System, services []string) []string {
	return slices.DeleteFunc(slices.Clone(services), func(name string) bool {
		role := sys.Roles.Named(name)
		return role.Name == "" || !role.IsExposed()
	})
}

// ServiceOf returns the service to which a node belongs, or else the name itself.
func ServiceOf(sys *system.System, node string) string {
	if i := slices.Index(system.NodeNames(sys, sys.Nodes), node); i >= 0 && sys.Has(system.Services) {
		return sys.Roles.Of(i).Name
	}
	return node
}

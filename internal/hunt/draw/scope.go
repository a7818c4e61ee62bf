package draw

import (
	"slices"

	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/plan/stage"
)

// scoped returns the drawer for one plan. If a system has other services beside its voters, half of the plans aim at the voters alone.
// No plan aims at services that complete their work and exit.
func (d Drawer) scoped(r stage.Dice, completed []string) Drawer {
	sys := *d.System
	sys.Roles = slices.Clone(sys.Roles)
	spare := func(other func(node int) bool) {
		if stage.EveryTarget(&sys, other) {
			return
		}
		for i := range sys.Nodes {
			if role := sys.Roles.Of(i); role.IsExposed() && other(i) {
				sys.Roles[slices.Index(sys.Roles.Names(), role.Name)].Spared = true
				d.scope.Others = append(d.scope.Others, role.Name)
			}
		}
	}
	spare(func(i int) bool { return slices.Contains(completed, sys.Roles.Of(i).Name) })
	if d.scope.Unlike = !repertoire.HasVoters(&sys) || !stage.EveryTarget(&sys, sys.Votes) && r.Chance(0.5); !d.scope.Unlike {
		spare(func(i int) bool { return !sys.Votes(i) })
	}
	d.System = &sys
	return d
}

// nodes returns how many nodes count for a plan, unless a setting changes that.
func (d Drawer) nodes() int {
	if d.scope.Unlike {
		return d.System.Nodes
	}
	return d.System.Voters()
}

package plan

import (
	"slices"

	"whitewater/internal/system"
)

// LimitsErrors reports whether a scenario demands that requests succeed during its faults. No system file promises that, so such a
// scenario of the catalogue runs only if the user names it.
func LimitsErrors(p *Plan) bool { return p.Expect.Availability > 0 || p.Expect.LongestOutage > 0 }

// IsReplica reports whether a node is one of several that run the same service.
func IsReplica(sys *system.System, node string) bool {
	if !sys.Has(system.Services) {
		return true
	}
	return slices.ContainsFunc(sys.Roles, func(r system.Role) bool { return hasReplicas(r) && slices.Contains(r.NodeNames(), node) })
}

func hasReplicas(r system.Role) bool { return r.Size() > 1 && !r.Once }

// lacksReplicas reports whether a fitted plan repeats steps for each replica, and the system has none.
func (s *Plan) lacksReplicas(sys *system.System) bool {
	if !HasStep(s, (*Step).isForEachReplica) {
		return false
	}
	if sys.Has(system.Services) {
		return !slices.ContainsFunc(sys.Roles, hasReplicas)
	}
	return s.Cluster.Nodes < 2
}

func (st *Step) isForEachReplica() bool { return st.Repeat != nil && st.Repeat.EachReplica.Given() }

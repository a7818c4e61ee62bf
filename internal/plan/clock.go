package plan

import (
	"whitewater/internal/cluster"
	"whitewater/internal/system"
)

// ClockError returns why this machine cannot change the clocks of a system's nodes as the steps demand; nil if it can.
func (s *Plan) ClockError(sys *system.System) error {
	var o cluster.Options
	switch s.Prepare(&o); {
	case o.Skips && s.NeedsProxy(sys):
		return cluster.SkipError(sys.WithoutMachines())
	case o.Skips:
		return cluster.SkipError(sys)
	case o.Drift:
		return cluster.OwnClocksError()
	case o.Clocks:
		return cluster.ClockError(sys)
	}
	return nil
}

// NeedsMutants reports whether the plan uses the build with planted bugs, if the system has one. That build can also move its own clock.
func (s *Plan) NeedsMutants() bool {
	return s.Cluster.Mutant != "" || s.MovesClocks() && cluster.OwnClocksError() != nil
}

// PlantsBug reports whether the nodes of a scenario run with a planted bug.
func PlantsBug(p *Plan) bool { return p.Cluster.Mutant != "" }

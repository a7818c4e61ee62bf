package judge

import (
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/plan"
	"whitewater/internal/system"
)

// isIntendedExit reports whether a node has stopped in good order because the scenario broke its disk or a file, and its system file says
// that the cluster survives such faults. That is what the scenario is for, so it gives no warning.
func (d *diskFaults) isIntendedExit(f check.Finding) bool {
	if f.Excuse != excuseDisk {
		return false
	}
	return slices.ContainsFunc(d.course.Exits, func(e cluster.Exit) bool {
		if !isExit(e, f) || e.Crashed {
			return false
		}
		if d.exitedForDisk(e) {
			return d.system.Has(system.SurvivesFailedSync)
		}
		return d.system.Has(system.SurvivesDamage)
	})
}

// isIntended reports whether a further failure is what the scenario asks for: a rule of Raft that it expects to break, or an effect of
// the bug that it has planted. A failure of the user's own checks always stands for itself.
func (b *plantedBug) isIntended(f check.Finding) bool {
	source := b.table.Row(f.Check).Source
	switch {
	case source == check.Commands, source == check.Metrics, f.Check == plan.FindAssertions:
		return false
	case f.Check == "heartbeat-rate": // wrong state does not make heartbeats faster
		return b.demands(f)
	case plan.PlantsBug(b.plan):
		return true
	case f.Check == "witness" && b.witness != nil && !b.demands(f):
		return b.witnessSawOnly(b.plan.ExpectFail.Witness)
	}
	return source == check.Protocol && b.demands(f)
}

func (b *plantedBug) witnessSawOnly(rule string) bool {
	for other, count := range b.witness.Violations {
		if other != rule && count > 0 {
			return false
		}
	}
	return b.witness.Violations[rule] > 0
}

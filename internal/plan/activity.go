package plan

import (
	"slices"

	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// NeedsActivity reports whether the plan has a fault that must meet something that the system does: a packet, a write, or a look at the
// clock. Without a load, such a plan usually ends as unknown.
func NeedsActivity(p *Plan, sys *system.System) bool {
	ofActivity := []string{stage.EffectHits, stage.EffectFired, stage.EffectBytes, stage.EffectReaders}
	return HasStep(p.Fit(sys), func(st *Step) bool {
		f, ok := st.Action.(stage.Fault)
		if !ok {
			return false
		}
		if len(st.Effect) == 0 {
			return slices.Contains(ofActivity, f.Proof()[0])
		}
		return slices.ContainsFunc(ofActivity, func(effect string) bool { return st.Effect[effect] > 0 })
	})
}

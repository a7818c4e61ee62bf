package plan

import (
	"slices"

	"whitewater/internal/cluster"
	"whitewater/internal/plan/step"
	"whitewater/internal/system"
)

// MaySkip reports whether the nodes must be ready to let the system's longest time-out pass, even if no step asks for that.
func MaySkip(p *Plan, sys *system.System) bool {
	return sys.LongestTimeout > 0 && !p.Cluster.TrueTime && !p.NeedsProxy(sys) && cluster.SkipError(sys) == nil
}

// WithExactSkips returns a copy of the plan in which no skip has a stride, not even the skip that the run adds for its last checks.
func WithExactSkips(p *Plan) *Plan {
	exact := *WithoutStrides(p)
	exact.Cluster.ExactSkips = true
	return &exact
}

// WithoutStrides returns the plan with exact skips in its steps; the same plan if it has no others.
func WithoutStrides(p *Plan) *Plan {
	if !HasStep(p, func(st *Step) bool { k, ok := st.Action.(*step.Skip); return ok && k.Stride > 0 }) {
		return p
	}
	exact := *p
	exact.Timeline = slices.Clone(p.Timeline)
	Walk(exact.Timeline, func(st *Step) {
		if k, ok := st.Action.(*step.Skip); ok {
			st.Action = &step.Skip{For: k.For}
		} else if r := st.Repeat; r != nil {
			st.Repeat = r.with(slices.Clone(r.Steps))
		}
	})
	return &exact
}

package shrink

import (
	"slices"

	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/pkg/harness/load"
)

// reset returns the simplification that gives a key of the scenario its default.
func reset[T comparable](key func(*plan.Plan) *T) simplification {
	return func(c candidate) (candidate, bool) {
		var zero T
		changed := *key(&c.base) != zero
		*key(&c.base) = zero
		return c, changed
	}
}

// knobs returns the simplifications of the data, the clients and the cluster's size. Most failures need none of these keys, so the first
// removes them all.
func knobs() []simplification {
	each := []simplification{
		reset(func(p *plan.Plan) *load.Data { return &p.Load.Data }),
		reset(func(p *plan.Plan) *int { return &p.Load.Data.KeyBytes }),
		reset(func(p *plan.Plan) *int { return &p.Load.Data.ValueBytes }),
		reset(func(p *plan.Plan) *string { return &p.Load.Data.Alphabet }),
		reset(func(p *plan.Plan) *bool { return &p.Load.Data.Empty }),
		reset(func(p *plan.Plan) *float64 { return &p.Load.Skew }),
		reset(func(p *plan.Plan) *int { return &p.Load.Preload }),
		reset(func(p *plan.Plan) *int { return &p.Load.OpsPerKey }),
		reset(func(p *plan.Plan) *int { return &p.Load.OpsPerClient }),
		reset(func(p *plan.Plan) *int { return &p.Load.Readers }),
		reset(func(p *plan.Plan) *int64 { return (*int64)(&p.Load.Bursts) }),
		reset(func(p *plan.Plan) *int { return &p.Cluster.Nodes }),
		suddenDelays,
	}
	return append([]simplification{together(each)}, each...)
}

func together(each []simplification) simplification {
	return func(c candidate) (_ candidate, changed bool) {
		for _, simplify := range each {
			if simpler, applies := simplify(c); applies {
				c, changed = simpler, true
			}
		}
		return c, changed
	}
}

func suddenDelays(c candidate) (_ candidate, changed bool) {
	c.steps = slices.Clone(c.steps)
	for i, st := range c.steps {
		if toxic, ok := st.Action.(*fault.Toxic); ok && toxic.Grow > 0 {
			sudden := *toxic
			sudden.Grow = 0
			c.steps[i].Action, changed = &sudden, true
		}
	}
	return c, changed
}

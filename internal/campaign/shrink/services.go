package shrink

import (
	"context"
	"maps"
	"slices"

	"whitewater/internal/plan"
	"whitewater/internal/plan/selector"
)

// nameServices lets each step that picks among all nodes name one service, if the plan then still fails.
func (s *shrinker) nameServices(ctx context.Context) {
	for i := range len(s.best.once) + len(s.best.steps) {
		for named := s.withServices(i); len(named) > 0 && s.hasTime(lastPart); {
			var untried []candidate
			for j, t := range s.untilFailure(ctx, named) {
				if t == nil {
					untried = append(untried, named[j])
				} else if t.Failed && s.acceptIfSure(ctx, t.of, proven-1) {
					untried = nil
					break
				}
			}
			named = untried
		}
	}
}

// withServices returns the best candidate once for each service that one of its steps could name.
func (s *shrinker) withServices(i int) (named []candidate) {
	steps, once := slices.Concat(s.best.once, s.best.steps), len(s.best.once)
	for _, service := range s.servicesHitBy(steps[i]) {
		action, target := withTarget(steps[i].Action)
		if target == nil || !slices.Contains([]string{selector.All, "1 " + selector.All}, target.String()) {
			return nil
		}
		if !target.IsFixed() && len(s.o.Services[service]) > 1 {
			service = "1 " + service
		}
		c, own := s.best, slices.Clone(steps)
		own[i].Action, *target = action, selector.Of(service)
		c.once, c.steps = own[:once], own[once:]
		named = append(named, c)
	}
	return named
}

// servicesHitBy returns those that a step has hit in the example, the last first. If the run does not tell, as for a bind, it returns all.
func (s *shrinker) servicesHitBy(st plan.Step) (hit []string) {
	all := slices.Sorted(maps.Keys(s.o.Services))
	for _, f := range slices.Backward(s.result.Example.Faults) {
		for _, service := range all {
			has := slices.ContainsFunc(f.Nodes, func(node string) bool { return slices.Contains(s.o.Services[service], node) })
			if f.Name == st.Name && has && !slices.Contains(hit, service) {
				hit = append(hit, service)
			}
		}
	}
	if hit == nil {
		return all
	}
	return hit
}

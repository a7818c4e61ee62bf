package judge

import (
	"fmt"
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
)

// misses names each fault of a plan with best_effort that never hit. Such a run can pass without it, and then proves no fix.
func (sv *service) misses() (names []string) {
	if !sv.plan.BestEffort || sv.cutShort() {
		return nil
	}
	plan.Walk(sv.plan.Timeline, func(st *plan.Step) {
		if !isFault(st) {
			return
		}
		hits := slices.DeleteFunc(slices.Clone(sv.course.Faults), func(f check.Fault) bool { return f.Name != st.Name || !f.HadEffect() })
		requests := fault.RequestsOf(st.Action)
		if len(requests) == 0 && len(hits) == 0 {
			names = append(names, st.Name)
		}
		for i, request := range requests {
			if !slices.ContainsFunc(hits, func(f check.Fault) bool { return f.Request != nil && f.Request.Rule == i }) {
				names = append(names, fmt.Sprintf("%s at %s", request.Then, &request))
			}
		}
	})
	return names
}

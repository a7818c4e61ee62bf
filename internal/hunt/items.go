package hunt

import (
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/hunt/checklist"
	"whitewater/internal/plan"
)

// itemsOf returns the items to which some faults of the run belong, in their order.
func (r *listRun) itemsOf(faults []check.Fault) (all []checklist.Item) {
	for _, f := range faults {
		round := r.rounds[min(plan.RoundOf(r.plan, f.Name), len(r.rounds)-1)]
		if i, found := round.Behind(f); found && has(round.Items, i) && !has(all, i) {
			all = append(all, i)
		}
	}
	return all
}

func has(items []checklist.Item, one checklist.Item) bool {
	return slices.ContainsFunc(items, func(i checklist.Item) bool { return i.Name() == one.Name() })
}

func without(items, others []checklist.Item) []checklist.Item {
	return slices.DeleteFunc(slices.Clone(items), func(i checklist.Item) bool { return has(others, i) })
}

func within(items, others []checklist.Item) []checklist.Item {
	return slices.DeleteFunc(slices.Clone(items), func(i checklist.Item) bool { return !has(others, i) })
}

func union(items, others []checklist.Item) []checklist.Item {
	return slices.Concat(items, without(others, items))
}

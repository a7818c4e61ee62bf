package counter

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/pkg/harness/load"
)

// Bounds returns the check "counter". If fresh returns false for a run, its reads may be stale: only the final ones must have every
// acknowledged addition.
func Bounds(fresh func(*check.Run) bool) check.Check {
	return check.Check{
		Name: "counter", Needs: "reads of a counter", From: check.Clients,
		Examine: func(_ context.Context, r *check.Result) string { return examine(r, fresh(r.Run)) },
	}
}

func examine(r *check.Result, fresh bool) string {
	byKey := map[string][]*load.Operation{}
	for i, op := range r.Run.History {
		if op.Kind == load.Increment || op.Kind == load.Count && op.Outcome == load.OK && (fresh || op.Final) {
			byKey[op.Key] = append(byKey[op.Key], &r.Run.History[i])
		}
	}
	for _, key := range slices.Sorted(maps.Keys(byKey)) {
		if !slices.ContainsFunc(byKey[key], func(op *load.Operation) bool { return op.Final }) {
			r.Unknown("the counter %s was not read in the end", key)
		}
		examineKey(r, byKey[key])
	}
	if !fresh {
		return fmt.Sprintf("%s of %s %s bounds",
			plural.Count(r.Judged, "final read"), plural.Count(len(byKey), "counter"), plural.Agree(r.Judged, "is within its", "are within their"))
	}
	return fmt.Sprintf("%s of %s %s bounds",
		plural.Count(r.Judged, "read"), plural.Count(len(byKey), "counter"), plural.Agree(r.Judged, "is within its", "are within their"))
}

func examineKey(r *check.Result, ops []*load.Operation) {
	history := make([]Op, len(ops))
	for i, op := range ops {
		read, text := op.Kind == load.Count, op.Input
		if read {
			text = cmp.Or(op.Output, "0")
			r.Observed.Answer(op)
		}
		value, err := strconv.ParseInt(text, 10, 64)
		if err != nil {
			r.Unknown("operation %d on the counter %s has the value %q, which is not a whole number", op.ID, op.Key, text)
			return
		}
		history[i] = Op{Read: read, Value: value, Outcome: op.Outcome, Call: op.Call, Return: op.Return}
	}
	result := Check(history)
	r.Judged += result.Reads
	for _, v := range result.Violations {
		op, value := *ops[v.Read], history[v.Read].Value
		why := fmt.Sprintf("the acknowledged additions make at least %d", v.Lower)
		if value > v.Upper {
			why = fmt.Sprintf("all additions that may have taken effect make at most %d", v.Upper)
		}
		r.Name(op)
		r.Fail(op.Return, check.LastNode(op), "%s read the counter %s as %d, but %s", check.LastNode(op), op.Key, value, why)
	}
}

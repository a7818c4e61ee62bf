package keyless

import (
	"context"
	"fmt"
	"iter"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/pkg/harness/load"
)

// Echo returns the check "echo".
func Echo() check.Check {
	return check.Check{
		Name: "echo", Needs: "responses", From: check.Clients, Examine: echo,
	}
}

// UniqueIDs returns the check "unique-ids".
func UniqueIDs() check.Check {
	return check.Check{
		Name: "unique-ids", Needs: "ids", From: check.Clients, Examine: uniqueIDs,
	}
}

func echo(_ context.Context, r *check.Result) string {
	for _, op := range r.Run.History {
		if op.Kind != load.Echo || op.Outcome != load.OK {
			continue
		}
		r.Judged++
		r.Observed.Answer(&op)
		if op.Output != op.Input {
			r.Fail(op.Return, check.LastNode(op), "client %s sent %q to %s, and the response contains %q", op.Client, op.Input, check.LastNode(op), op.Output)
		}
	}
	return fmt.Sprintf("%s %s what the client sent", plural.Count(r.Judged, "response"), plural.Agree(r.Judged, "contains", "contain"))
}

func uniqueIDs(_ context.Context, r *check.Result) string {
	var ids []string
	var ops []*load.Operation
	for i := range r.Run.History {
		if op := &r.Run.History[i]; op.Kind == load.Generate && op.Outcome == load.OK {
			ids, ops = append(ids, op.Output), append(ops, op)
			r.Observed.Answer(op)
		}
	}
	r.Judged = len(ids)
	for first, again := range Repeated(ids) {
		op, earlier := *ops[again], *ops[first]
		r.Fail(op.Return, check.LastNode(op), "%s returned the id %s, which %s had returned at %s", check.LastNode(op), op.Output, check.LastNode(earlier), r.Run.Offset(earlier.Return))
	}
	return fmt.Sprintf("%s %s", plural.Count(r.Judged, "id"), plural.Agree(r.Judged, "is unique", "are different"))
}

// Repeated yields two indexes for each id that has occurred before: that of its first occurrence, and its own.
func Repeated[ID comparable](ids []ID) iter.Seq2[int, int] {
	return func(yield func(int, int) bool) {
		firsts := make(map[ID]int, len(ids))
		for i, id := range ids {
			if first, taken := firsts[id]; !taken {
				firsts[id] = i
			} else if !yield(first, i) {
				return
			}
		}
	}
}

package keyless

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"whitewater/internal/check"
	"whitewater/pkg/harness/load"
)

// Echo returns the check "echo".
func Echo() check.Check {
	return check.Check{
		Name: "echo", Property: "a response contains what the client sent",
		Needs: "responses", From: check.Clients, Examine: echo,
	}
}

// UniqueIDs returns the check "unique-ids".
func UniqueIDs() check.Check {
	return check.Check{
		Name: "unique-ids", Property: "no id is returned twice",
		Needs: "ids", From: check.Clients, Examine: uniqueIDs,
	}
}

// Set returns the check "set".
func Set() check.Check {
	return check.Check{
		Name: "set", Property: "in the end every node has every acknowledged element, and none that was not added",
		Needs: "acknowledged elements", From: check.Clients, Examine: sharedSet,
	}
}

// answered returns the successful operations of a kind.
func answered(r *check.Run, kind load.Kind) []load.Operation {
	return slices.DeleteFunc(slices.Clone(r.History), func(op load.Operation) bool { return op.Kind != kind || op.Outcome != load.OK })
}

func echo(_ context.Context, r *check.Result) string {
	for _, op := range answered(r.Run, load.Echo) {
		r.Judged++
		if op.Output != op.Input {
			r.Fail(op.Return, check.LastNode(op), "client %s sent %q to %s, and the response contains %q", op.Client, op.Input, check.LastNode(op), op.Output)
		}
	}
	return fmt.Sprintf("%d responses contain what the client sent", r.Judged)
}

func uniqueIDs(_ context.Context, r *check.Result) string {
	first := map[string]load.Operation{}
	for _, op := range answered(r.Run, load.Generate) {
		r.Judged++
		if earlier, taken := first[op.Output]; taken {
			r.Fail(op.Return, check.LastNode(op), "%s returned the id %s, which %s had returned at %s", check.LastNode(op), op.Output, check.LastNode(earlier), r.Run.Offset(earlier.Return))
			continue
		}
		first[op.Output] = op
	}
	return fmt.Sprintf("%d ids are different", r.Judged)
}

// sharedSet: the final read of each node contains every acknowledged element. An element of unknown outcome may be present or missing. A
// read during the run may miss any element. No read may contain an element that was never added or whose addition was refused.
func sharedSet(_ context.Context, r *check.Result) string {
	added := map[string]load.Operation{}
	for _, op := range r.Run.History {
		if op.Kind == load.Add {
			added[op.Input] = op
		}
	}
	acknowledged := answered(r.Run, load.Add)
	final := map[string]bool{}
	for _, read := range answered(r.Run, load.Read) {
		has := map[string]bool{}
		for element := range strings.FieldsSeq(read.Output) {
			has[element] = true
			if op, known := added[element]; !known {
				r.Fail(read.Return, check.LastNode(read), "%s has the element %s, which no client added", check.LastNode(read), element)
			} else if op.Outcome == load.Failed {
				r.Fail(read.Return, check.LastNode(read), "%s has the element %s, although %s refused it at %s", check.LastNode(read), element, check.LastNode(op), r.Run.Offset(op.Return))
			}
		}
		if read.Final {
			final[check.LastNode(read)] = true
			complete(r, read, has, acknowledged)
		}
	}
	for _, node := range r.Run.Nodes {
		if !final[node] {
			r.Unknown("the set was not read at %s in the end", node)
		}
	}
	return fmt.Sprintf("each of %d nodes has all of %d acknowledged elements", len(final), len(acknowledged))
}

// complete judges the final read of one node.
func complete(r *check.Result, read load.Operation, has map[string]bool, acknowledged []load.Operation) {
	missing := slices.DeleteFunc(slices.Clone(acknowledged), func(op load.Operation) bool { return has[op.Input] })
	r.Judged += len(acknowledged)
	if len(missing) > 0 {
		op := missing[0]
		r.Fail(read.Return, check.LastNode(read), "%s lacks %d of %d acknowledged elements in the end, for example %s, which %s acknowledged at %s",
			check.LastNode(read), len(missing), len(acknowledged), op.Input, check.LastNode(op), r.Run.Offset(op.Return))
	}
}

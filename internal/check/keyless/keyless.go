package keyless

import (
	"context"
	"fmt"
	"iter"
	"math"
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

// answered yields the successful operations of a kind.
func answered(r *check.Run, kind load.Kind) iter.Seq[load.Operation] {
	return func(yield func(load.Operation) bool) {
		for _, op := range r.History {
			if op.Kind == kind && op.Outcome == load.OK && !yield(op) {
				return
			}
		}
	}
}

func echo(_ context.Context, r *check.Result) string {
	for op := range answered(r.Run, load.Echo) {
		r.Judged++
		if op.Output != op.Input {
			r.Fail(op.Return, check.LastNode(op), "client %s sent %q to %s, and the response contains %q", op.Client, op.Input, check.LastNode(op), op.Output)
		}
	}
	return fmt.Sprintf("%d responses contain what the client sent", r.Judged)
}

func uniqueIDs(_ context.Context, r *check.Result) string {
	type answer struct {
		node string
		at   int64
	}
	first := map[string]answer{}
	for op := range answered(r.Run, load.Generate) {
		r.Judged++
		if earlier, taken := first[op.Output]; taken {
			r.Fail(op.Return, check.LastNode(op), "%s returned the id %s, which %s had returned at %s", check.LastNode(op), op.Output, earlier.node, r.Run.Offset(earlier.at))
			continue
		}
		first[op.Output] = answer{check.LastNode(op), op.Return}
	}
	return fmt.Sprintf("%d ids are different", r.Judged)
}

// sharedSet: the final read of each node contains every acknowledged element. An element of unknown outcome may be present or missing. A
// read during the run may miss any element. No read may contain an element that was never added or whose addition was refused.
func sharedSet(_ context.Context, r *check.Result) string {
	added := map[string]*load.Operation{}
	for i, op := range r.Run.History {
		if op.Kind == load.Add {
			added[op.Input] = &r.Run.History[i]
		}
	}
	var finals []finalSet
	reported := map[string]bool{}
	for read := range answered(r.Run, load.Read) {
		node, has := check.LastNode(read), map[string]bool{}
		for element := range strings.FieldsSeq(read.Output) {
			if read.Final {
				has[element] = true
			}
			switch op := added[element]; {
			case op != nil && op.Outcome != load.Failed || reported[element]:
				continue
			case op == nil:
				r.Fail(read.Return, node, "%s has the element %s, which no client added", node, element)
			default:
				r.Fail(read.Return, node, "%s has the element %s, although %s refused it at %s", node, element, check.LastNode(*op), r.Run.Offset(op.Return))
			}
			reported[element] = true
		}
		if read.Final {
			finals = append(finals, finalSet{node, read.Return, has})
		}
	}
	for _, node := range r.Run.Nodes {
		if !slices.ContainsFunc(finals, func(f finalSet) bool { return f.node == node }) {
			r.Unknown("the set was not read at %s in the end", node)
		}
	}
	complete(r, finals)
	return fmt.Sprintf("each of %d nodes has all of %d acknowledged elements", len(finals), r.Judged)
}

// finalSet is the final read of one node.
type finalSet struct {
	node string
	at   int64
	has  map[string]bool
}

// complete reports each acknowledged element that a final read lacks.
func complete(r *check.Result, finals []finalSet) {
	for op := range answered(r.Run, load.Add) {
		r.Judged++
		var lacking []string
		seen := int64(math.MaxInt64)
		for _, f := range finals {
			if !f.has[op.Input] {
				lacking, seen = append(lacking, f.node), min(seen, f.at)
			}
		}
		if len(lacking) > 0 {
			r.Lose(op, seen, "%s acknowledged the element %s, but in the end it is missing at %s", check.LastNode(op), op.Input, strings.Join(lacking, ", "))
		}
	}
}

package check

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"whitewater/pkg/harness/load"
)

// Keyless returns the checks for systems without keys.
func Keyless() []Check {
	return []Check{
		{"echo", "a response contains what the client sent", "responses", echo, Clients},
		{"unique-ids", "no id is returned twice", "ids", uniqueIDs, Clients},
		{"set", "in the end every node has every acknowledged element, and none that was not added", "acknowledged elements", sharedSet, Clients},
	}
}

// checks returns the checks that apply to the run. For a system with keys, it returns All(). Otherwise there are three: "responses",
// "load", and the check from Keyless that matches the clients' operations.
func (r *Run) checks() []Check {
	checkOf := map[load.Kind]string{load.Echo: "echo", load.Generate: "unique-ids", load.Add: "set", load.Read: "set"}
	for _, op := range r.History {
		if own, keyless := checkOf[op.Kind]; keyless {
			return slices.DeleteFunc(append(Keyless(), All()...), func(c Check) bool { return c.Name != own && c.Name != "responses" && c.Name != "load" })
		}
	}
	return All()
}

// answered returns the successful operations of a kind.
func (r *Run) answered(kind load.Kind) []load.Operation {
	return slices.DeleteFunc(slices.Clone(r.History), func(op load.Operation) bool { return op.Kind != kind || op.Outcome != load.OK })
}

func echo(_ context.Context, r *result) string {
	for _, op := range r.run.answered(load.Echo) {
		r.judged++
		if op.Output != op.Input {
			r.fail(op.Return, lastNode(op), "client %s sent %q to %s, and the response contains %q", op.Client, op.Input, lastNode(op), op.Output)
		}
	}
	return fmt.Sprintf("%d responses contain what the client sent", r.judged)
}

func uniqueIDs(_ context.Context, r *result) string {
	first := map[string]load.Operation{}
	for _, op := range r.run.answered(load.Generate) {
		r.judged++
		if earlier, taken := first[op.Output]; taken {
			r.fail(op.Return, lastNode(op), "%s returned the id %s, which %s had returned at %s", lastNode(op), op.Output, lastNode(earlier), r.run.offset(earlier.Return))
			continue
		}
		first[op.Output] = op
	}
	return fmt.Sprintf("%d ids are different", r.judged)
}

// sharedSet: the final read of each node contains every acknowledged element. An element of unknown outcome may be present or missing. A
// read during the run may miss any element. No read may contain an element that was never added or whose addition was refused.
func sharedSet(_ context.Context, r *result) string {
	added := map[string]load.Operation{}
	for _, op := range r.run.History {
		if op.Kind == load.Add {
			added[op.Input] = op
		}
	}
	acknowledged := r.run.answered(load.Add)
	final := map[string]bool{}
	for _, read := range r.run.answered(load.Read) {
		has := map[string]bool{}
		for element := range strings.FieldsSeq(read.Output) {
			has[element] = true
			if op, known := added[element]; !known {
				r.fail(read.Return, lastNode(read), "%s has the element %s, which no client added", lastNode(read), element)
			} else if op.Outcome == load.Failed {
				r.fail(read.Return, lastNode(read), "%s has the element %s, although %s refused it at %s", lastNode(read), element, lastNode(op), r.run.offset(op.Return))
			}
		}
		if read.Final {
			final[lastNode(read)] = true
			r.complete(read, has, acknowledged)
		}
	}
	for _, node := range r.run.Nodes {
		if !final[node] {
			r.unknown("the set was not read at %s in the end", node)
		}
	}
	return fmt.Sprintf("each of %d nodes has all of %d acknowledged elements", len(final), len(acknowledged))
}

// complete judges the final read of one node.
func (r *result) complete(read load.Operation, has map[string]bool, acknowledged []load.Operation) {
	missing := slices.DeleteFunc(slices.Clone(acknowledged), func(op load.Operation) bool { return has[op.Input] })
	r.judged += len(acknowledged)
	if len(missing) > 0 {
		op := missing[0]
		r.fail(read.Return, lastNode(read), "%s lacks %d of %d acknowledged elements in the end, for example %s, which %s acknowledged at %s",
			lastNode(read), len(missing), len(acknowledged), op.Input, lastNode(op), r.run.offset(op.Return))
	}
}

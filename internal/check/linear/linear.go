package linear

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"sort"
	"strings"
	"time"

	"github.com/anishathalye/porcupine"

	"whitewater/internal/check"
	"whitewater/internal/check/kv"
	"whitewater/pkg/harness/load"
)

// Check returns the check "linearizability".
func Check() check.Check {
	return check.Check{
		Name: "linearizability", Property: "each key behaves like a single copy that executes one operation at a time",
		Needs: "completed operations", From: check.Clients, Examine: linearizability,
	}
}

// linearizability: each key behaves like a single copy that executes one operation at a time, at some moment between the
// operation's call and its return. Porcupine searches for such an order.
//
// An operation of unknown outcome takes effect at most once, at any time after its call. An operation that is known to have failed must
// have no effect. The revisions of a key must increase. If the search runs out of time or memory, the verdict is unknown.
func linearizability(ctx context.Context, r *check.Result) string {
	s := startSearch(ctx, r.Run.Limits)
	defer s.close()
	keys := kv.HistoryByKey(r.Run)
	fewestFirst := slices.SortedFunc(maps.Keys(keys), func(a, b string) int {
		return cmp.Or(cmp.Compare(len(keys[a]), len(keys[b])), cmp.Compare(a, b))
	})
	undecided := 0
	var found []contradiction
	for _, key := range fewestFirst {
		ops := simplify(keys[key])
		switch s.linearizable(ops) {
		case porcupine.Ok:
			for _, op := range ops {
				if op.Outcome == load.OK {
					r.Judged++
				}
			}
		case porcupine.Illegal:
			found = append(found, s.contradiction(ops))
		default:
			undecided++
		}
	}
	reportContradictions(r, s, found)
	if undecided > 0 {
		r.Unknown("%d of %d keys were not decided: %s", undecided, len(keys), s.whyStopped())
	}
	return fmt.Sprintf("%d operations on %d keys are linearizable", r.Judged, len(keys))
}

// linearizable searches for an order that explains the operations of one key.
func (s *search) linearizable(ops []load.Operation) porcupine.CheckResult {
	if s.stopped() {
		return porcupine.Unknown
	}
	found := porcupine.CheckOperationsTimeout(model(s.stopped), porcupineOperations(ops), s.timeLeft())
	if s.stopped() {
		return porcupine.Unknown // once the search is stopped, the model rejects every operation, so Illegal would prove nothing
	}
	return found
}

func porcupineOperations(ops []load.Operation) []porcupine.Operation {
	clients := map[string]int{}
	all := make([]porcupine.Operation, 0, len(ops))
	for _, op := range ops {
		id, known := clients[op.Client]
		if !known {
			id = len(clients)
			clients[op.Client] = id
		}
		end := op.Return
		if op.Outcome == load.Unknown {
			end = load.Forever
		}
		all = append(all, porcupine.Operation{ClientId: id, Input: op, Call: op.Call, Return: end})
	}
	return all
}

// contradiction is the first response in a key's history that no order of the operations explains.
type contradiction struct {
	unexplained load.Operation
	ops         []load.Operation // the key's history as it was known at the time of that response
	inexact     bool             // the search ran out of time or memory, so the first wrong response may be an earlier one
}

// reportContradictions reports each contradiction as a failure, starting with the earliest unexplained response. The first failure also
// gets a picture, the values that the response could have had, and the smallest part of the history that shows the contradiction. If a
// contradiction is inexact, its failure names only the key.
func reportContradictions(r *check.Result, s *search, found []contradiction) {
	slices.SortFunc(found, func(a, b contradiction) int { return cmp.Compare(a.unexplained.Ended(), b.unexplained.Ended()) })
	for i, c := range found {
		op := c.unexplained
		if c.inexact {
			last := slices.MaxFunc(c.ops, func(a, b load.Operation) int { return cmp.Compare(a.Ended(), b.Ended()) })
			r.Fail(last.Ended(), "", "key %s is not linearizable; the first wrong response was not found and may be earlier: %s", op.Key, s.whyStopped())
			continue
		}
		r.Fail(op.Ended(), check.LastNode(op), "key %s is not linearizable: no order of its operations explains %s, called by client %s at %s",
			op.Key, kv.Describe(op), op.Client, r.Run.Offset(op.Call))
		if i > 0 {
			continue
		}
		r.Name(op)
		for _, other := range s.smallestPart(c.ops) {
			r.Name(other)
			end := "without a response"
			if other.Return != load.Forever {
				end = "to " + r.Run.Offset(other.Return)
			}
			r.Note(fmt.Sprintf("  %s %s: %s %s at %s", r.Run.Offset(other.Call), end, other.Client, kv.Describe(other), check.LastNode(other)))
		}
		if r.Allowed = s.allowed(c); len(r.Allowed) > 0 {
			r.Note("  possible values: " + strings.Join(r.Allowed, ", "))
		}
		if r.Run.Visualization != "" {
			r.Note(draw(c.ops, r.Run.Visualization))
		}
	}
}

// contradiction finds the shortest prefix of the history that is not linearizable. Every prefix of a linearizable history is
// linearizable, so a binary search works. If time or memory runs out, the result is marked inexact: the returned prefix is not
// linearizable, but it may not be the shortest such prefix.
func (s *search) contradiction(ops []load.Operation) contradiction {
	ops = slices.Clone(ops)
	slices.SortStableFunc(ops, func(a, b load.Operation) int { return cmp.Compare(a.Return, b.Return) })
	inexact := false
	n := sort.Search(len(ops), func(n int) bool {
		found := s.linearizable(prefix(ops, n+1))
		inexact = inexact || found == porcupine.Unknown
		return found == porcupine.Illegal
	})
	n = min(n, len(ops)-1)
	return contradiction{ops[n], prefix(ops, n+1), inexact}
}

// prefix returns the history as it was known at the n-th response. Writes that had begun but not returned have an unknown
// outcome.
func prefix(ops []load.Operation, n int) []load.Operation {
	until := ops[n-1].Return
	known := slices.Clone(ops[:n])
	for _, op := range ops[n:] {
		if op.Call > until || op.Kind == load.Get {
			continue
		}
		op.Outcome, op.Return, op.Revision, op.Index, op.Swapped = load.Unknown, load.Forever, 0, 0, false
		known = append(known, op)
	}
	return known
}

// draw writes porcupine's picture of a key to an HTML file and returns a line of evidence about it.
func draw(ops []load.Operation, file string) string {
	unlimited := model(func() bool { return false })
	_, info := porcupine.CheckOperationsVerbose(unlimited, porcupineOperations(ops), 5*time.Second)
	if err := porcupine.VisualizePath(unlimited, info, file); err != nil {
		return "no picture: " + err.Error()
	}
	return "picture: " + file
}

package linear

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"strings"

	"github.com/anishathalye/porcupine"

	"whitewater/internal/check"
	"whitewater/internal/check/kv"
	"whitewater/pkg/harness/load"
)

// contradiction is the first response in a key's history that no order of the operations explains.
type contradiction struct {
	unexplained load.Operation
	ops         []load.Operation // the key's history as it was known at the time of that response, or a part that contradicts it
	recent      []load.Operation // that history or its end, to try other responses in; nil: not known
	long        bool             // ops and recent are parts of a history that is too long to search
	when        int64            // of that response; if inexact, of the last response in ops
	inexact     bool             // the search ran out of time or memory, so the first wrong response may be an earlier one
	swept       *sweptKey        // in place of ops and recent
}

// sweptKey is a key that a sweep has found not to be linearizable.
type sweptKey struct {
	key      key
	timeline *timeline
	swept
}

// keepEarliest adds a contradiction. The one with the earliest unexplained response comes first, and only it keeps its history.
func keepEarliest(found []contradiction, c contradiction) []contradiction {
	found = append(found, c)
	if last := len(found) - 1; last > 0 {
		if c.unexplained.Ended() < found[0].unexplained.Ended() {
			found[0], found[last] = found[last], found[0]
		}
		found[last].ops, found[last].recent, found[last].swept = nil, nil, nil
	}
	return found
}

// reportContradictions reports each contradiction as a failure, starting with the earliest unexplained response, which is also explained.
// If a contradiction is inexact, its failure names only the key.
func reportContradictions(r *check.Result, s *search, history History, found []contradiction) {
	slices.SortStableFunc(found, func(a, b contradiction) int { return cmp.Compare(a.unexplained.Ended(), b.unexplained.Ended()) })
	var unexplained []load.Operation
	for _, c := range found {
		unexplained = append(unexplained, c.unexplained)
	}
	for i, op := range asRecorded(history, unexplained) {
		c := found[i]
		if c.inexact {
			r.Fail(c.when, "", "key %s is not linearizable; the first wrong response was not found and may be earlier: %s", op.Key, s.whyStopped())
			continue
		}
		r.Fail(c.when, check.LastNode(op), "key %s is not linearizable: no order of its operations explains %s, called by client %s at %s",
			op.Key, kv.Describe(op), op.Client, r.Run.Offset(op.Call))
		if i == 0 {
			explain(r, s, history, c)
			classify(r, history, op)
		}
	}
}

// explain adds to the evidence the smallest part of the history that shows the contradiction, the values that the response could have
// had, and a picture.
func explain(r *check.Result, s *search, history History, c contradiction) {
	r.Name(c.unexplained)
	var part, drawn []load.Operation
	if c.swept != nil {
		part, drawn, r.Allowed = s.explainSwept(c.swept)
	} else {
		part, drawn, r.Allowed = s.smallestPart(c.ops), c.ops, s.allowed(c)
		if len(drawn) > maxDrawn {
			drawn = part
		}
	}
	shortened := false
	for i, op := range asRecorded(history, part) {
		r.Name(op)
		end := "without a response"
		if op.Return != load.Forever {
			end = "to " + r.Run.Offset(op.Return)
		}
		r.Note(fmt.Sprintf("  %s %s: %s %s at %s", r.Run.Offset(op.Call), end, op.Client, kv.Describe(op), cmp.Or(check.LastNode(op), "any node")))
		shortened = shortened || op.Output != part[i].Output
	}
	if shortened {
		r.Note("  the values also have tokens of appends that do not matter here")
	}
	if len(r.Allowed) > 0 {
		r.Note("  possible values: " + strings.Join(r.Allowed, ", "))
	}
	if r.Run.Visualization != "" && len(drawn) > 0 {
		r.Note(draw(drawn, r.Run.Visualization))
	}
}

// explainSwept returns the operations to show, those to draw, and the possible values. A picture begins with an absent key, so an
// excerpt cannot be drawn.
func (s *search) explainSwept(k *sweptKey) (part, drawn []load.Operation, allowed []string) {
	for _, position := range s.smallestExcerpt(k.timeline, k.wrong) {
		part = append(part, k.key.At(int(position)))
	}
	slices.SortFunc(part, func(a, b load.Operation) int { return byCall(&a, &b) })
	wrong := k.timeline.answered[k.wrong]
	if k.wrong < maxDrawn {
		for _, op := range each(k.key) {
			if op.Call <= wrong.end {
				drawn = append(drawn, *op)
			}
		}
	}
	if k.key.At(int(wrong.position)).Kind == load.Get {
		allowed = s.readable(k.timeline, k.swept)
	}
	return part, drawn, allowed
}

// asRecorded returns the operations as the history has them. The search works on copies, in which it removes tokens from values and
// changes outcomes.
func asRecorded(history History, copies []load.Operation) []load.Operation {
	if len(copies) == 0 {
		return nil
	}
	originals, position := slices.Clone(copies), map[int]int{}
	for i, op := range copies {
		position[op.ID] = i
	}
	for _, op := range each(history) {
		if i, wanted := position[op.ID]; wanted && op.Call == copies[i].Call {
			originals[i] = *op
		}
	}
	return originals
}

// contradiction finds the shortest prefix of the history that is not linearizable. Every prefix of a linearizable history is
// linearizable, so a binary search works. If time or memory runs out, the result is marked inexact: the returned prefix is not
// linearizable, but it may not be the shortest such prefix. A contradiction that needs no search is taken as the first, unless a brief
// search finds an earlier one. It reorders ops.
func (s *search) contradiction(ops []load.Operation) contradiction {
	sortByReturn(ops)
	if c, found := nearby(ops, windowSize); found {
		return c
	}
	buffer, inexact := make([]load.Operation, 0, len(ops)), false
	n := sort.Search(len(ops), func(n int) bool { return decide(prefix(buffer, ops, n+1)) == porcupine.Illegal })
	if n == len(ops) || n > 0 && s.briefly(prefix(buffer, ops, n)) == porcupine.Illegal {
		n = sort.Search(n, func(n int) bool {
			found := s.linearizable(prefix(buffer, ops, n+1), s.deadline)
			inexact = inexact || found == porcupine.Unknown
			return found == porcupine.Illegal
		})
	}
	n = min(n, len(ops)-1)
	c := contradiction{unexplained: ops[n], ops: prefix(buffer, ops, n+1), when: ops[n].Ended(), inexact: inexact}
	if c.recent = c.ops; inexact {
		c.when = slices.MaxFunc(c.ops, func(a, b load.Operation) int { return cmp.Compare(a.Ended(), b.Ended()) }).Ended()
	}
	return c
}

// prefix returns the history as it was known at the n-th response. Writes that had begun but not returned have an unknown
// outcome. The result overwrites the buffer.
func prefix(buffer, ops []load.Operation, n int) []load.Operation {
	return appendRunning(append(buffer[:0], ops[:n]...), ops[n:], ops[n-1].Return)
}

// appendRunning appends those of the later writes that have begun by a moment, with an unknown outcome.
func appendRunning(known, later []load.Operation, until int64) []load.Operation {
	for _, op := range later {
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
	_, info := porcupine.CheckOperationsVerbose(unlimited, porcupineOperations(ops), briefTime)
	if err := porcupine.VisualizePath(unlimited, info, file); err != nil {
		return "no picture: " + err.Error()
	}
	return "picture: " + file
}

package session

import (
	"context"
	"fmt"
	"iter"
	"maps"
	"slices"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/check/kv"
	"whitewater/internal/check/ledger"
	"whitewater/pkg/harness/load"
)

// NameConvergence is the name of the check that [Convergence] returns.
const NameConvergence = "convergence"

// Values returns the check "values".
func Values() check.Check {
	return check.Check{
		Name: "values", Needs: "reads", From: check.Clients, Examine: values,
	}
}

// Convergence returns the check "convergence".
func Convergence() check.Check {
	return check.Check{
		Name: NameConvergence, Needs: "final reads", From: check.Clients, Examine: convergence,
	}
}

// Durability returns the check "durability" for a system whose reads may be stale.
func Durability() check.Check {
	c := kv.Durability()
	c.Examine = durability
	return c
}

func values(_ context.Context, r *check.Result) string {
	keys := keysOf(r.Run.History)
	for i := range r.Run.History {
		read := &r.Run.History[i]
		k, seen := keys[read.Key], map[string]bool{}
		if !k.tells(read) {
			continue
		}
		r.Judged++
		r.Observed.Answer(read)
		for part := range k.parts(read) {
			problem, kind := "", ""
			if write := k.writes[part]; write == nil || write.Call > read.Return {
				problem, kind = "was not written, or its write was refused", k.kindOfSurplus(part, read)
			} else if seen[part] {
				problem, kind = "was appended only once", check.KindAppliedTwice
			}
			if seen[part] = true; problem != "" {
				r.Fail(read.Return, check.LastNode(*read), "%s, but %s %s", describe(read), kv.Shorten(part), problem)
				r.Name(*read)
				r.Classify(kind, "")
				break
			}
		}
	}
	return plural.Count(r.Judged, "read") + " showed only written values"
}

// ending is what the final reads show of one key.
type ending struct {
	reads  []load.Operation // the last successful one at each node
	silent string           // a node that has none
	waited time.Duration    // from the first final read to the last
}

// endings yields the keys in order, with the nodes at which any final read was tried.
func endings(history []load.Operation) iter.Seq2[string, ending] {
	last, nodes := map[string]map[string]*load.Operation{}, map[string]bool{}
	first, began := map[string]int64{}, map[string]int64{}
	for i := range history {
		op := &history[i]
		if last[op.Key] == nil {
			last[op.Key] = map[string]*load.Operation{}
		}
		if node := check.LastNode(*op); op.Final && node != "" {
			if nodes[node] = true; ledger.IsRead(op) {
				if len(last[op.Key]) == 0 {
					first[op.Key] = op.Call
				}
				last[op.Key][node], began[op.Key] = op, op.Call
			}
		}
	}
	return func(yield func(string, ending) bool) {
		for _, key := range slices.Sorted(maps.Keys(last)) {
			e := ending{waited: time.Duration(began[key] - first[key])}
			for _, node := range slices.Sorted(maps.Keys(nodes)) {
				if read := last[key][node]; read != nil {
					e.reads = append(e.reads, *read)
				} else {
					e.silent = node
				}
			}
			if !yield(key, e) {
				return
			}
		}
	}
}

// doubter returns a function that makes the check unknown with its first reason, because thousands of keys may have the same.
func doubter(r *check.Result) func(string, ...any) {
	said := false
	return func(format string, args ...any) {
		if !said {
			r.Unknown(format, args...)
		}
		said = true
	}
}

func convergence(_ context.Context, r *check.Result) string {
	doubt := doubter(r)
	for key, e := range endings(r.Run.History) {
		i := ledger.Dissent(e.reads)
		switch {
		case i >= 0:
			a, b := &e.reads[0], &e.reads[i]
			text := fmt.Sprintf("the replicas still differ after %v: %s, but %s", e.waited.Round(time.Millisecond), describe(a), describe(b))
			if !r.Run.PromisesTime {
				doubt("%s; the system file promises no time: state its `recovery`, and this is a failure", text)
			} else if e.waited < r.Run.Patience {
				doubt("%s; they were not read for long enough to call that a failure", text)
			} else {
				r.Fail(max(a.Return, b.Return), "", "%s", text)
				r.Name(*b, *a)
				r.Classify(check.KindReplicasDiffer, "")
			}
		case e.silent != "":
			doubt("%s answered no final read of %s", e.silent, key)
		case len(e.reads) > 0:
			r.Observed.Answers(e.reads, ledger.IsRead)
			r.Judged++
		}
	}
	return "all replicas agree on " + plural.Count(r.Judged, "key")
}

// durability calls a write lost only if every replica still lacks it after the time that the system may take.
func durability(_ context.Context, r *check.Result) string {
	var written ledger.Ledger
	writes, doubt := map[int]*load.Operation{}, doubter(r)
	for i, op := range r.Run.History {
		if written.Observe(op); op.Outcome == load.OK && ledger.MayWrite(&op) {
			writes[op.ID] = &r.Run.History[i]
		}
	}
	for key, e := range endings(r.Run.History) {
		if written.Writes(key) == 0 {
			continue
		}
		if len(e.reads) == 0 {
			doubt("key %s was written, but has no final read", key)
			continue
		}
		r.Judged += written.Writes(key)
		r.Observed.Answers(e.reads, ledger.IsRead)
		lacking := map[int]int{}
		for _, read := range e.reads {
			for _, id := range written.Missing(read) {
				lacking[id]++
			}
		}
		for _, id := range slices.Sorted(maps.Keys(lacking)) {
			switch write, read := *writes[id], e.reads[0]; {
			case lacking[id] < len(e.reads): // it may still spread
			case e.silent != "" || e.waited < r.Run.Patience:
				doubt("no final read shows %s, but not every replica was read for long enough to call it lost", kv.CallText(write))
			default:
				r.Lose(write, read.Return, "%s was acknowledged by %s, but that write is lost: after %v no replica has it, as in %s",
					kv.CallText(write), check.LastNode(write), e.waited.Round(time.Millisecond), describe(&read))
			}
		}
	}
	return fmt.Sprintf("%s %s in the final state, or %s replaced",
		plural.Count(r.Judged, "acknowledged write"), plural.Agree(r.Judged, "is", "are"), plural.Agree(r.Judged, "was", "were"))
}

package kept

import (
	"context"
	"maps"
	"slices"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/pkg/harness/load"
)

// Commits returns the check that no committed transaction is lost.
func Commits() check.Check {
	return check.Check{
		Name: "commits-kept", Needs: "final reads of keys that transactions have written", From: check.Clients, Examine: examine,
	}
}

// final is the last read of a key at one node.
type final struct {
	load.Micro
	op *load.Operation
}

func examine(_ context.Context, r *check.Result) string {
	finals := map[string][]final{}
	for i, op := range r.Run.History {
		for _, m := range op.Micro {
			if op.Final && op.Outcome == load.OK {
				finals[m.Key] = append(finals[m.Key], final{m, &r.Run.History[i]})
				r.Observed.Answer(&op)
			}
		}
	}
	for _, op := range r.Run.History {
		if op.Outcome == load.OK {
			writes(r, op, finals)
		}
	}
	balances(r, finals)
	return "the final reads agree with " + plural.Count(r.Judged, "committed write")
}

func writes(r *check.Result, op load.Operation, finals map[string][]final) {
	for i, m := range op.Micro {
		if m.Kind == load.MicroRead || m.Value == nil {
			continue
		}
		if r.Judged++; len(finals[m.Key]) == 0 {
			r.Unknown("%s has no final read", m.Key)
		}
		if at := slices.IndexFunc(finals[m.Key], func(f final) bool { return lacks(f.Micro, m, op.Micro[:i]) }); at >= 0 {
			f := finals[m.Key][at]
			r.Fail(op.Return, "", "%s committed %s, but the final read at %s returned %s", op.Client, m, check.LastNode(*f.op), f.Result())
			r.Name(op, *f.op)
			if !slices.ContainsFunc(finals[m.Key], func(f final) bool { return !lacks(f.Micro, m, op.Micro[:i]) }) {
				r.Classify(check.KindLostWrite, "")
			}
		}
	}
}

// lacks reports whether a final read proves that a write is lost. Any write may replace a register, so there the proof is that the
// register is missing, or has a value that the transaction saw before it wrote.
func lacks(read, write load.Micro, before []load.Micro) bool {
	if write.Kind == load.MicroAppend {
		return !slices.Contains(read.List, *write.Value)
	}
	return read.Value == nil || slices.ContainsFunc(before, func(m load.Micro) bool {
		return m.Key == write.Key && m.Value != nil && *m.Value == *read.Value
	})
}

// balances checks that each account ends with the sum of its committed transfers, give or take those of unknown outcome.
func balances(r *check.Result, finals map[string][]final) {
	least, most := map[string]int64{}, map[string]int64{}
	for _, op := range r.Run.History {
		to, amount := op.Payment()
		if amount == 0 || op.Outcome == load.Failed {
			continue
		}
		least[op.Key] -= amount
		most[to] += amount
		if op.Outcome == load.OK {
			r.Judged++
			most[op.Key] -= amount
			least[to] += amount
		}
	}
	for _, account := range slices.Sorted(maps.Keys(least)) {
		if len(finals[account]) == 0 {
			r.Unknown("%s has no final read", account)
		}
		for _, f := range finals[account] {
			var balance int64
			if f.Value != nil {
				balance = *f.Value
			}
			if balance < least[account] || balance > most[account] {
				r.Fail(f.op.Return, check.LastNode(*f.op), "%s ends with %d, but its transfers add up to between %d and %d",
					account, balance, least[account], most[account])
				r.Name(*f.op)
			}
		}
	}
}

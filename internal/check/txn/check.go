package txn

import (
	"context"
	"slices"

	"whitewater/internal/check"
	"whitewater/pkg/harness/load"
)

// Isolation returns the check "isolation". It holds a run to the models among its promises, or else to the fallback. The operations
// say whether the keys are lists or registers.
func Isolation(fallback Model) check.Check {
	return check.Check{
		Name: "isolation", Needs: "committed transactions", From: check.Clients,
		Examine: func(ctx context.Context, r *check.Result) string {
			o := Options{Kind: kindOf(r.Run.History)}
			for _, promise := range r.Run.Promises {
				if m, err := ParseModel(promise); err == nil {
					o.Models = append(o.Models, m)
				}
			}
			if len(o.Models) == 0 {
				o.Models = []Model{fallback}
			}
			r.Observed.Answers(r.Run.History, reads)
			return Check(ctx, FromOperations(r.Run.History), o).Report(r)
		},
	}
}

func reads(op *load.Operation) bool {
	return slices.ContainsFunc(op.Micro, func(m load.Micro) bool { return m.Kind == load.MicroRead })
}

func kindOf(ops []load.Operation) Kind {
	for i := range ops {
		if slices.ContainsFunc(ops[i].Micro, func(m load.Micro) bool { return m.Kind == load.MicroWrite }) {
			return RWRegister
		}
	}
	return ListAppend
}

// Report hands the result to a check, and returns its summary. The ids of the transactions must be those of the run's operations;
// the history of the run needs only those of the anomalies. The finding carries the shortest forbidden cycle.
func (res Result) Report(r *check.Result) string {
	r.Judged += res.Committed
	if res.Verdict == check.Unknown {
		r.Unknown("%s", res.Summary)
	}
	if res.Verdict != check.Fail {
		return res.Summary
	}
	var lines []string
	var when int64 // when the first example was complete
	for _, found := range res.Anomalies {
		lines = append(lines, found.Name+": "+found.Text)
		for _, e := range found.Cycle {
			lines = append(lines, "  "+e.Text)
		}
		for _, text := range found.Premises {
			lines = append(lines, "  "+text)
		}
		if found.Cycle != nil && (r.Cycle == nil || len(found.Cycle) < len(r.Cycle.Edges)) {
			r.Cycle = &check.Cycle{Anomaly: found.Name, Edges: found.Cycle}
		}
		if ended := name(r, found.Txns); when == 0 || ended < when {
			when = ended
		}
	}
	r.FailWith(when, "", res.Summary)
	r.Note(lines...)
	return res.Summary
}

// name records the operations with the ids, and returns when the last of them ended.
func name(r *check.Result, ids []int) (ended int64) {
	wanted := map[int]bool{}
	for _, id := range ids {
		wanted[id] = true
	}
	for i := range r.Run.History {
		if o := &r.Run.History[i]; wanted[o.ID] {
			r.Name(*o)
			if ended = max(ended, o.Call); o.Ended() != load.Forever {
				ended = max(ended, o.Ended())
			}
		}
	}
	return ended
}

package bank

import (
	"context"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/pkg/harness/load"
)

// Total returns the check of a run. Its accounts begin at 0 and may be overdrawn.
func Total() check.Check {
	return check.Check{
		Name: "bank", Needs: "reads of balances after a transfer", From: check.Clients,
		Examine: func(_ context.Context, r *check.Result) string {
			for _, op := range r.Run.History {
				if op.Kind != load.Txn || op.Outcome != load.OK {
					continue
				}
				balances := map[string]int64{}
				for _, m := range op.Micro {
					if m.Value != nil {
						balances[m.Key] = *m.Value
					}
				}
				if len(balances) > 0 {
					r.Judged++
					r.Observed.Answer(&op)
				}
				if text := (Options{NegativeBalances: true}).judge(balances); text != "" {
					r.Fail(op.Return, check.LastNode(op), "%s %s: %s", op.Client, text, op.Transaction())
					r.Name(op)
				}
			}
			return plural.Count(r.Judged, "read") + " saw the right total"
		},
	}
}

package raft

import (
	"context"
	"fmt"
	"slices"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/check/kv"
	"whitewater/pkg/harness/load"
)

// withLogs adds two comparisons to the check of final reads. Each can prove that a write is lost:
//
//   - final logs (durability_logs.go): a majority holds the entry of each acknowledged write;
//   - restarts (durability_restarts.go): a process recovers what the one before it had on disk.
func withLogs(durability check.Check) check.Check {
	finalReads := durability.Examine
	durability.Examine = func(ctx context.Context, r *check.Result) string {
		summary := finalReads(ctx, r)
		if r.Run.Missing&check.EventLog != 0 {
			return summary
		}
		if !slices.ContainsFunc(r.Run.History, func(op load.Operation) bool { return kv.ChangedKey(op) && op.Index != 0 }) {
			restarts(r) // the clients were not told the entries of their writes, so these cannot be looked up in the logs
			return summary
		}
		r.Judged = 0
		finalLogs(r)
		restarts(r)
		return fmt.Sprintf("%s %s in the final state and in the final logs",
			plural.Count(r.Judged, "acknowledged write"), plural.Agree(r.Judged, "is", "are"))
	}
	return durability
}

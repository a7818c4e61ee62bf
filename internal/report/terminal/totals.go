package terminal

import (
	"fmt"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/check/raft"
	"whitewater/internal/runfolder"
)

// Total is one figure of a whole run.
type Total struct{ Name, Text string }

// Totals sums up what the metrics of Raft nodes have shown, and how many planted bugs were caught. The scenarios that expect a failure
// count only as planted bugs. It returns nil for a system without these metrics.
func Totals(results []runfolder.Result) (totals []Total) {
	var hasMetrics bool
	var measured, peak, committed, elections, planted, caught int
	for _, r := range results {
		hasMetrics = hasMetrics || r.Committed > 0
		switch {
		case r.ExpectsFailure:
			planted++
			if r.Verdict == check.Pass {
				caught++
			}
		case r.Committed > 0 || r.HeartbeatPeak > 0:
			measured++
			peak = max(peak, r.HeartbeatPeak)
			committed += r.Committed
			elections += r.ElectionsWon
		}
	}
	if peak > 0 {
		totals = append(totals, Total{"heartbeats", fmt.Sprintf("%d to one peer in the busiest second (limit %d)", peak, raft.HeartbeatLimit)})
	}
	if measured > 0 {
		totals = append(totals,
			Total{"commits", fmt.Sprintf("%s in %s", plural.Count(committed, "entry"), plural.Count(measured, "scenario"))},
			Total{"elections", fmt.Sprintf("%d won", elections)},
		)
	}
	if hasMetrics && planted > 0 {
		totals = append(totals, Total{"planted bugs", fmt.Sprintf("%d of %d caught", caught, planted)})
	}
	return totals
}

package runfolder

import (
	"slices"

	"whitewater/internal/check"
)

// WhoJudgesHeartbeats tells the reader of a figure that was not judged where it is.
const WhoJudgesHeartbeats = "scenarios with check_heartbeats judge it, such as steady and 2a-initial-election"

// JudgesHeartbeats reports whether the run was held to the limit on heartbeats. Other runs only measure them.
func (r Result) JudgesHeartbeats() bool {
	return slices.ContainsFunc(r.Findings, func(f check.Finding) bool { return f.Check == "heartbeat-rate" && f.Verdict != check.NotObserved })
}

package judge

import (
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

func TestSummaryOfPass_ShowsTheFiguresThatTheScenarioAsksFor(t *testing.T) {
	const figure = "8.3 heartbeats a second (limit 10)"
	result := runfolder.Result{Findings: []check.Finding{{Check: "heartbeat-rate", Verdict: check.Pass, Measured: figure}}}
	for asks, want := range map[bool]string{true: figure, false: ""} {
		r := newJudgment(&runfolder.Folder{}, &facts{plan: &plan.Plan{CheckHeartbeats: asks}, system: &system.System{}}, records{})
		if got := r.summaryOfPass(&result); got != want {
			t.Errorf("check_heartbeats: %v gives %q, want %q", asks, got, want)
		}
	}
}

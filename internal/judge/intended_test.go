package judge

import (
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

func TestExpectFail_WarnsOnlyOfWhatTheScenarioDoesNotIntend(t *testing.T) {
	for name, c := range map[string]struct {
		mutant, expected, further string
		warns                     bool
	}{
		"the same rule at another peer":   {"", "heartbeat-rate", "heartbeat-rate", false},
		"an effect of the planted bug":    {"fsync-skipped", "durability", "linearizability", false},
		"fast heartbeats beside a plant":  {"fsync-skipped", "durability", "heartbeat-rate", true},
		"another rule, nothing planted":   {"", "heartbeat-rate", "linearizability", true},
		"a crash, nothing planted":        {"", "heartbeat-rate", plan.FindExit, true},
		"a second loss, nothing planted":  {"", "durability", "durability", true},
		"the user's check beside a plant": {"fsync-skipped", plan.FindCommand, plan.FindCommand, true},
	} {
		p := &plan.Plan{ExpectFail: &plan.ExpectFail{Checks: []string{c.expected}}}
		p.Cluster.Mutant = c.mutant
		result := runfolder.Result{Findings: []check.Finding{
			{Check: c.expected, Verdict: check.Fail, Summary: "first"},
			{Check: c.further, Verdict: check.Fail, Summary: "second"},
		}}
		r := completed(t, p)
		r.conclude(&result)
		r.bug.concludeOthers(&result)
		warns := len(result.Warnings) > 0
		isVisible := warns || strings.Contains(result.Summary, c.further)
		if result.Verdict != check.Pass || warns != c.warns || !isVisible {
			t.Errorf("%s: %s, %q, %v", name, result.Verdict, result.Summary, result.Warnings)
		}
	}
}

package terminal

import (
	"slices"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

func TestTotals_SayIfHeartbeatsAboveTheLimitWereNotJudged(t *testing.T) {
	const figure = "at most 21 a second to one peer (limit 10), in a"
	for want, findings := range map[string][]check.Finding{
		figure: {{Check: "heartbeat-rate", Verdict: check.Fail}},
		figure + "; not judged there, but " + runfolder.WhoJudgesHeartbeats: nil,
	} {
		got := Totals([]runfolder.Result{{Scenario: "a", HeartbeatPeak: 21, Findings: findings}})
		if !slices.Equal(got, []Total{{"heartbeats", want}}) {
			t.Errorf("got %q, want only the heartbeats: %q", got, want)
		}
	}
}

func TestTotals_CountOnlyScenariosWithCommits(t *testing.T) {
	got := Totals([]runfolder.Result{{Scenario: "a", HeartbeatPeak: 9}, {Scenario: "b", HeartbeatPeak: 9, Committed: 5}})
	if want := (Total{"commits", "5 entries in 1 scenario"}); !slices.Contains(got, want) {
		t.Errorf("got %q, want %q among them", got, want)
	}
}

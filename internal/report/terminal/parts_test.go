package terminal

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"whitewater/internal/check"
	"whitewater/internal/evidence/churn"
	"whitewater/internal/runfolder"
)

func TestTerminal_PrintsEachResultOnceUnderItsHeading(t *testing.T) {
	all := []runfolder.Result{ // in the order in which they end
		{Scenario: "a", Verdict: check.Pass, Summary: "fine", HeartbeatPeak: 9, Committed: 100, Churn: &churn.Churn{LeaderChanges: 1, Leaderless: 2 * time.Second}},
		{Scenario: "fast", Verdict: check.Pass, Summary: "caught", ExpectsFailure: true, HeartbeatPeak: 20, Committed: 7, Churn: &churn.Churn{LeaderChanges: 7, Leaderless: time.Minute}},
		{Scenario: "b", Verdict: check.Pass, Summary: "fine", HeartbeatPeak: 8, Committed: 50, Churn: &churn.Churn{LeaderChanges: 1, WithoutWinner: 2}},
		{Scenario: "subtle", Verdict: check.Fail, Summary: "not caught", ExpectsFailure: true, PlantedBug: "subtle", Again: "harness run subtle"},
	}
	var out strings.Builder
	screen := NewTerminal(&out, Style{})
	screen.Planned(5)
	Divide(screen, Part{"Correct", []string{"a", "b"}}, Part{"Broken", []string{"fast", "subtle", "never-run"}})
	screen.Started("b")
	Retried(screen, runfolder.Result{Scenario: "b", Verdict: check.Unknown, Try: 1, Summary: "too busy"})
	for _, r := range all {
		screen.Started(r.Scenario)
		screen.Ended(r)
	}
	screen.Summary(all, "runs/x/index.html", time.Second)
	want := `Correct
        (b runs again, because try 1 was unknown: too busy)
pass    a                             0.0s  seed 0                    fine
pass    b                             0.0s  seed 0                    fine

Broken
pass    fast                          0.0s  seed 0                    caught
fail    subtle                        0.0s  seed 0                    not caught
      again:  harness run subtle

these failed: subtle

heartbeats:        at most 9 a second to one peer (limit 10), in a
commits:           150 entries in 2 scenarios with correct nodes
election churn:    2 leader changes and 2 elections without a winner
the most churn:    3 elections, in b
without a leader:  2.000 s at the longest, in a
expected failures: 1 of 2 caught; 1 has a planted bug

3 passed, 1 failed, 0 unknown in 1.0s; runs/x/index.html
`
	if diff := cmp.Diff(want, out.String()); diff != "" {
		t.Error(diff)
	}
}

func TestSummary_HasOneLineForTheScenariosThatNeverBegan(t *testing.T) {
	all := []runfolder.Result{
		{Scenario: "a", Verdict: check.Pass, Summary: "fine", Folder: "runs/x/a", Committed: 100},
		{Scenario: "b", Verdict: check.Unknown, Interrupted: true},
		{Scenario: "planted", Verdict: check.Unknown, Interrupted: true, ExpectsFailure: true},
	}
	var out strings.Builder
	screen := NewTerminal(&out, Style{})
	Divide(screen, Part{"Correct", []string{"a", "b"}}, Part{"Broken", []string{"planted"}})
	screen.Ended(all[0])
	screen.Summary(all, "runs/x/index.html", time.Second)
	want := `Correct
pass    a                             0.0s  seed 0                    fine

commits:           100 entries in 1 scenario

interrupted; 2 not run, and counted as unknown

1 passed, 0 failed, 2 unknown in 1.0s; runs/x/index.html
`
	if diff := cmp.Diff(want, out.String()); diff != "" {
		t.Error(diff)
	}
}

func TestParts_LoseNoResultBehindAScenarioThatNeverRuns(t *testing.T) {
	p := parts{open: []openPart{{pending: []string{"never-run"}}, {pending: []string{"a"}}}}
	if early, late := p.add("a", "pass a\n", true), p.end(); early != "" || late != "pass a\n" {
		t.Errorf("printed %q at once, and %q at the end", early, late)
	}
}

package terminal

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

func TestTerminal_PrintsEachResultOnceUnderItsHeading(t *testing.T) {
	all := []runfolder.Result{ // in the order in which they end
		{Scenario: "a", Verdict: check.Pass, Summary: "fine", HeartbeatPeak: 9, Committed: 100, ElectionsWon: 1},
		{Scenario: "fast", Verdict: check.Pass, Summary: "caught", ExpectsFailure: true, HeartbeatPeak: 20, Committed: 7, ElectionsWon: 7},
		{Scenario: "b", Verdict: check.Pass, Summary: "fine", HeartbeatPeak: 8, Committed: 50, ElectionsWon: 3},
		{Scenario: "subtle", Verdict: check.Fail, Summary: "not caught", ExpectsFailure: true, Again: "harness run subtle"},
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

heartbeats:   9 to one peer in the busiest second (limit 10)
commits:      150 entries in 2 scenarios
elections:    4 won
planted bugs: 1 of 2 caught

3 passed, 1 failed, 0 unknown in 1.0s; runs/x/index.html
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

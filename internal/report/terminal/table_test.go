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

// tabulated returns what a run with the seed 7 prints for its results.
func tabulated(all []runfolder.Result, in ...Part) string {
	var out strings.Builder
	var names []string
	for _, r := range all {
		names = append(names, r.Name())
	}
	screen := NewTerminal(&out, Style{})
	Tabulate(screen, 7, names)
	Divide(screen, in...)
	for _, r := range all {
		screen.Ended(r)
	}
	return out.String()
}

func raftResult(name string) runfolder.Result {
	c := churn.Churn{LeaderChanges: 1, WithoutWinner: 2, Leaderless: 2 * time.Second}
	const measured = "at most 9 heartbeats a second (limit 10)"
	return runfolder.Result{
		Scenario: name, Verdict: check.Pass, Seed: 7, Seconds: 4, HeartbeatPeak: 9, Committed: 100, Churn: &c, WriteGap: 2100 * time.Millisecond,
		Load: map[string]int{"get": 3, "put": 2}, Findings: []check.Finding{{Check: "heartbeat-rate", Verdict: check.Pass, Measured: measured}},
		Summary: "get 3, put 2; " + c.String() + "; " + measured,
	}
}

func TestTabulate_ShowsFiguresInColumnsAndTheSeedOnce(t *testing.T) {
	planted := raftResult("planted")
	planted.Caught = &runfolder.Caught{By: "durability"}
	retried := raftResult("retried")
	retried.Try = 2
	retried.Seed = 8
	retried.Summary += "; a note that fills its row, on try 2"
	eventsOnly := runfolder.Result{Scenario: "events-only", Verdict: check.Pass, Churn: &churn.Churn{}, Summary: "0 leader changes"}
	long := strings.Repeat("long ", 12) + "reason"
	broken := runfolder.Result{Scenario: "broken", Verdict: check.Fail, Summary: long, Again: "harness run broken"}
	got := tabulated([]runfolder.Result{planted, raftResult("a"), retried, eventsOnly, broken},
		Part{"Correct", []string{"a", "retried", "events-only", "broken"}}, Part{"Planted", []string{"planted"}})
	want := `Correct
seed 7                       heartbeats            election   without   without
verdict scenario       time    a second   commits     churn  a leader   a write
pass    a              4.0s           9       100         3   2.000 s   2.100 s
pass    retried        4.0s           9       100         3   2.000 s   2.100 s  a note that fills its row; on try 2
      seed 8
pass    events-only    0.0s           -         -         0       0 s         -
fail    broken         0.0s           -         -         -         -         -
      ` + long + `
      again:  harness run broken

Planted
                             heartbeats            election   without   without
verdict scenario       time    a second   commits     churn  a leader   a write
pass    planted        4.0s           9       100         3   2.000 s   2.100 s  caught by durability
`
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestTabulate_KeepsTheWordsOfOneScenarioAndOfOtherSystems(t *testing.T) {
	other := runfolder.Result{Scenario: "shop", Verdict: check.Pass, Seed: 7, Load: map[string]int{"get": 3}, Summary: "get 3"}
	for _, all := range [][]runfolder.Result{{raftResult("a")}, {other, other}} {
		want := strings.Repeat("pass "+all[0].Scenario+" seed 7 "+all[0].Summary+" ", len(all))
		got := strings.NewReplacer("4.0s ", "", "0.0s ", "").Replace(oneLine(tabulated(all)))
		if got != strings.TrimSpace(want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestTotals_NameNoLargeTie(t *testing.T) {
	got := Totals([]runfolder.Result{raftResult("a"), raftResult("b"), raftResult("c")})
	want := []Total{
		{"heartbeats", "at most 9 a second to one peer (limit 10)"},
		{"commits", "300 entries in 3 scenarios"},
		{"election churn", "3 leader changes and 6 elections without a winner"},
		{"the most churn", "3 elections, in each of 3 scenarios"},
		{"without a leader", "2.000 s at the longest, in each of 3 scenarios"},
		{"without a write", "2.100 s at the longest, in each of 3 scenarios"},
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

package judge

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/pkg/harness/record"
)

func TestInstruments_ExcuseOnlyLaterFailures(t *testing.T) {
	for want, d := range map[string]record.Difference{
		"pass fail unknown": {}, "unknown fail unknown": {Broke: true}, "pass fail fail": {Harmless: true},
	} {
		r := completed(t, &plan.Plan{})
		d.Node, d.What, d.From = "n1", "x differs", 2*sec
		r.course.Differences = []record.Difference{d}
		all := r.decide(append(r.instruments.findings(), finding("durability", check.Fail, sec), finding("lock", check.Fail, 3*sec)))
		if got := fmt.Sprintf("%s %s %s", all[0].Verdict, all[1].Verdict, all[2].Verdict); got != want || !strings.Contains(all[0].Summary, d.What) {
			t.Errorf("%+v: %s (%s), want %s", d, got, all[0].Summary, want)
		}
	}
}

func TestInstruments_ASlightDifferenceExcusesNoWrongAnswer(t *testing.T) {
	for name, want := range map[string]check.Verdict{"durability": check.Fail, "linearizability": check.Fail, "node-exit": check.Unknown} {
		r := completed(t, &plan.Plan{})
		r.course.Differences = []record.Difference{{Node: "n1", What: "a wait ended late", From: sec, Slight: true}}
		if got := r.decide([]check.Finding{finding(name, check.Fail, 2*sec)})[0].Verdict; got != want {
			t.Errorf("%s: %s, want %s", name, got, want)
		}
	}
}

func TestInstruments_AStallExcusesOnlyWhatItCanExplain(t *testing.T) {
	for _, c := range []struct {
		name        string
		since, when int64
		want        check.Verdict
	}{
		{check.NameAvailability, 100, 115, check.Unknown},
		{check.NameAvailability, 100, 300, check.Fail},
		{check.NameAvailability, 200, 215, check.Fail},
		{"node-exit", 0, 111, check.Unknown},
		{"node-exit", 0, 200, check.Fail},
		{"durability", 0, 105, check.Fail},
	} {
		r := completed(t, &plan.Plan{})
		r.course.Differences = []record.Difference{{Node: "n1", What: "it stood still", From: 100 * sec, Lasted: 10 * time.Second, Slight: true}}
		f := finding(c.name, check.Fail, c.when*sec)
		f.Since = c.since * sec
		if got := r.decide(append(r.instruments.findings(), f))[0]; got.Verdict != c.want {
			t.Errorf("%+v: %s (%s)", c, got.Verdict, got.Summary)
		}
	}
}

func TestInstruments_AStallInASkipCountsInTheTimeOfThePrograms(t *testing.T) {
	const ms = int64(time.Millisecond)
	for name, c := range map[string]struct {
		check       string
		since, when int64
		want        check.Verdict
	}{
		"an exit in the stall":      {"node-exit", 0, 100_400 * ms, check.Unknown},
		"an exit 0.4 s after it":    {"node-exit", 0, 100_600*ms + ms/20, check.Unknown},
		"an exit a minute after it": {"node-exit", 0, 100_610 * ms, check.Fail},
		"a wait for the whole hour": {plan.FindRecovery, 100_000 * ms, 101_000 * ms, check.Fail},
	} {
		r := completed(t, &plan.Plan{})
		r.course.Skips = []record.Skip{{From: 100 * sec, To: 101 * sec, Skipped: time.Hour}}
		r.course.Differences = []record.Difference{{Node: "n1", From: 100_100 * ms, Lasted: 500 * time.Millisecond, Slight: true}}
		f := finding(c.check, check.Fail, c.when)
		f.Since = c.since
		if got := r.decide([]check.Finding{f})[0]; got.Verdict != c.want {
			t.Errorf("%s: %s (%s)", name, got.Verdict, got.Summary)
		}
	}
}

package campaignfolder

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"whitewater/internal/check"
)

func TestSummary_Verdict(t *testing.T) {
	idle := Run{Number: 1, Verdict: check.Pass}
	for name, c := range map[string]struct {
		runs    []Run
		verdict check.Verdict
		reason  string
	}{
		"no runs":       {nil, check.Unknown, "no run has ended"},
		"a pass":        {[]Run{passed(1)}, check.Pass, ""},
		"a failure":     {[]Run{passed(1), failed(2, "c"), unknown(3, "")}, check.Fail, ""},
		"a known one":   {[]Run{passed(1), knownRun(2, "c")}, check.Pass, ""},
		"partly known":  {[]Run{passed(1), knownRun(2, "c"), failed(3, "c")}, check.Fail, ""},
		"only known":    {[]Run{knownRun(1, "c")}, check.Unknown, "every run ended with a known failure"},
		"half unknown":  {[]Run{passed(1), unknown(2, "")}, check.Pass, ""},
		"without fault": {[]Run{idle}, check.Unknown, "no fault had an effect"},
		"most unknown": {
			[]Run{unknown(1, "no leader"), unknown(2, "only 3 writes"), unknown(3, "only 12 writes"), passed(4), passed(5)},
			check.Unknown, "3 of 5 runs are unknown, most often for this reason: load: only 3 writes",
		},
	} {
		if s := must(shard(t, 1, 2, c.runs...).Summary()); s.Verdict != c.verdict || s.Reason != c.reason {
			t.Errorf("%s: %s, %q; want %s, %q", name, s.Verdict, s.Reason, c.verdict, c.reason)
		}
	}

	f := shard(t, 1, 1, idle)
	f.Manifest.Faults = nil
	if s := must(f.Summary()); s.Verdict != check.Pass {
		t.Errorf("a hunt that has no faults: %s, %s", s.Verdict, s.Reason)
	}
	if err := f.SaveFailure(Failure{Cause: "c", Run: 2}); err != nil {
		t.Fatal(err)
	}
	if s := must(f.Summary()); s.Verdict != check.Fail {
		t.Errorf("a failure whose run is not recorded: %s", s.Verdict)
	}
}

func TestSummary_Counts(t *testing.T) {
	a, b := passed(1), passed(2)
	a.New, a.Hit = Reached{States: []string{"s"}, Points: []string{"sync", "rename"}}, []string{"sync", "sync"}
	b.New, b.Hit = Reached{Lines: []string{"l"}}, []string{"sync"}
	s := must(shard(t, 1, 1, a, b, failed(3, "x"), failed(4, "x"), knownRun(5, "y")).Summary())
	want := Summary{
		Verdict: check.Fail, Runs: 5, Passed: 2, Failed: 3, Seconds: 5,
		Notes:    []string{"an older harness made these runs, and did not record the contents of their programs"},
		Failures: []Group{{Cause: "x", Runs: 2, First: 3, At: 3}},
		Known:    []Group{{Cause: "y", Runs: 1, First: 5, At: 5}},
		Faults:   []Count{{"kill", 4, 2}, {"pause", 0, 0}},
		Points:   []Count{{"sync", 3, 2}, {"rename", 0, 0}},
		Growth:   []Total{{1, 1, 0, 2}, {2, 1, 1, 2}},
	}
	if diff := cmp.Diff(want, s); diff != "" {
		t.Error(diff)
	}
}

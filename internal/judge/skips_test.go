package judge

import (
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/record"
)

func TestSkip_HidesNoElections(t *testing.T) {
	for terms, want := range map[[2]uint64]check.Verdict{{2, 3}: check.Pass, {2, 4}: check.Pass, {2, 50}: check.Unknown, {0, 0}: check.Unknown} {
		r, bounds := completed(t, &plan.Plan{}), plan.Bounds{Max: new(2)}
		r.course.Skips, r.course.End = []record.Skip{{From: 2 * sec, To: 3 * sec}}, 5*sec
		r.course.Leaders = []runfolder.Leader{{Term: terms[0], Mono: sec}, {Term: terms[1], Mono: 4 * sec}}
		if got := r.skips.doubtElections(bounds, elections(bounds, 1)); got.Verdict != want {
			t.Errorf("terms %v: %+v", terms, got)
		}
	}
}

func TestSkip_ExcusesOnlyAnAddressThatMayLinger(t *testing.T) {
	for _, c := range []struct {
		said string
		when int64
		want check.Verdict
	}{
		{"bind: Address already in use", 30, check.Unknown},
		{"bind: Address already in use", 5, check.Fail},
		{"bind: Address already in use", 100, check.Fail},
		{"out of bounds", 30, check.Fail},
	} {
		r, f := completed(t, &plan.Plan{}), finding("node-exit", check.Fail, c.when*sec)
		r.course.Skips = []record.Skip{{From: 10 * sec, To: 20 * sec}}
		r.course.Exits = []record.Exit{{Mono: f.When, Stdout: c.said}}
		f.Summary = "the judge may say anything, even address already in use"
		if got := r.decide([]check.Finding{f})[0]; got.Verdict != c.want {
			t.Errorf("%+v: %s", c, got.Verdict)
		}
	}
}

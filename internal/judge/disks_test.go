package judge

import (
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/plan"
)

func TestFailedDisk_ExcusesAnExitOnlySoonAfterTheHeal(t *testing.T) {
	for at, want := range map[int64]check.Verdict{5: check.Allowed, 11: check.Allowed, 500: check.Fail} {
		r := printing(t, nil)
		r.course.Faults = []check.Fault{diskFault("errs", 1, 2, 9)}
		r.course.Exits = []cluster.Exit{{Node: "n1", Mono: at * sec, DiskFailed: true}}
		if got := r.decide(r.exits.findings())[0]; got.Verdict != want {
			t.Errorf("an exit at %d s: %+v", at, got)
		}
	}
}

func TestLateDiskExit_ExcusesWaitsUntilTheNextStart(t *testing.T) {
	for name, c := range map[string]struct {
		exit, back int64
		want       check.Verdict
	}{
		"after the heal":     {10, 0, check.Unknown},
		"before the heal":    {5, 0, check.Fail},
		"it is back in time": {10, 19, check.Fail},
	} {
		r := printing(t, nil)
		r.course.Faults = []check.Fault{diskFault("errs", 1, 2, 9)}
		r.course.Exits = []cluster.Exit{{Node: "n1", Mono: c.exit * sec, Back: c.back * sec, DiskFailed: true}}
		wait := check.Finding{Check: plan.FindRecovery, Verdict: check.Fail, Since: 9 * sec, When: 20 * sec}
		if got := r.decide([]check.Finding{wait})[0]; got.Verdict != c.want {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

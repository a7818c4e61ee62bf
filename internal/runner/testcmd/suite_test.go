package testcmd

import (
	"context"
	"strings"
	"testing"
	"time"

	"whitewater/internal/runfolder"
	"whitewater/internal/runner/activity"
)

func suiteBed(t *testing.T, suite string) *bed {
	b := newBed(t, time.Minute, "finally_x", "true")
	b.o.Suite, b.o.SuiteDir = suite, t.TempDir()
	return b
}

func TestSuite_MustPassTwice(t *testing.T) {
	for suite, want := range map[string]string{
		`echo '<testsuite><testcase name="pay"><failure message="twice"/></testcase></testsuite>' >"$WHITEWATER_WORK/$WHITEWATER_SEED.xml"; false`: "it did not: pay failed: twice (",
		"echo no way; false": "write JUnit XML",
		"mkdir alice":        "only the first",
	} {
		if err := suiteBed(t, suite).TrySuite(t.Context(), time.Minute, false); !IsUnfitSuite(err) || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", suite, err)
		}
	}
	if err := suiteBed(t, "! mkdir flake").TrySuite(t.Context(), time.Minute, false); err != nil {
		t.Errorf("after one flake: %v", err)
	}
	if err := suiteBed(t, "false").TrySuite(t.Context(), time.Minute, true); err == nil || IsUnfitSuite(err) {
		t.Errorf("after a fault in the start: %v", err)
	}
}

func TestSuite_MustPassSeveralTimesAfterTheFaults(t *testing.T) {
	for suite, want := range map[string]runfolder.Outcome{
		"! mkdir tried":                      runfolder.Succeeded,
		"false":                              runfolder.Failed,
		"mkdir odd || { rmdir odd; false; }": runfolder.Failed,
	} {
		b := suiteBed(t, suite)
		b.Finish(t.Context())
		all := b.recorded().Executions
		if last := len(all) - 1; last < 3 || all[last-1].Outcome != want || all[last].Name != "finally_x" {
			t.Errorf("%s: %+v", suite, all)
		}
	}
}

func TestSuite_AKilledRunLeavesNoCheckOut(t *testing.T) {
	b := suiteBed(t, "sleep 600")
	b.runSuite(t.Context(), runfolder.ParallelDriver, 200*time.Millisecond, context.Canceled)
	b.o.Suite = "true"
	b.Finish(t.Context())
	if all := b.recorded().Executions; all[0].Outcome != runfolder.Killed || all[len(all)-1].Name != "finally_x" {
		t.Errorf("%+v", all)
	}
}

func TestStreak_GrowsAfterARelapse(t *testing.T) {
	passesNeeded := func(s streak, each time.Duration) (n int) {
		for ; !s.isLongEnough(); n++ {
			s.pass(each)
		}
		return n
	}
	var relapsed streak
	relapsed.pass(time.Minute)
	relapsed.fail()
	got := [...]int{passesNeeded(streak{}, time.Minute), passesNeeded(streak{}, time.Millisecond), passesNeeded(relapsed, time.Minute)}
	if got != [...]int{3, 10, 6} {
		t.Error(got)
	}
}

func TestSuite_TellsEachPass(t *testing.T) {
	b := suiteBed(t, "true")
	b.o.Doing = &activity.Stack{}
	var told []string
	b.o.OnDone = func(runfolder.Execution) { told = append(told, b.o.Doing.Current()) }
	if err := b.TrySuite(t.Context(), time.Minute, false); err != nil {
		t.Fatal(err)
	}
	b.Finish(t.Context())
	for i, want := range []string{
		"pass 1 of 2 of the suite without faults, at most 60 s",
		"pass 2 of 2 of the suite without faults, about ",
		"pass 1 of at least 3 of the suite after the faults, about ",
	} {
		if !strings.HasPrefix(told[i], want) {
			t.Errorf("told %q, want %q", told[i], want)
		}
	}
	if left := b.o.Doing.Current(); left != "" {
		t.Errorf("%q stays after the end", left)
	}
}

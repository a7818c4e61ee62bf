package testcmd

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"whitewater/internal/evidence/suite"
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

func TestSuite_YieldsToARestartForALimitedTime(t *testing.T) {
	for name, c := range map[string]struct {
		outcome       runfolder.Outcome
		restart, want time.Duration
	}{
		"a short restart": {runfolder.Tolerated, 2 * time.Second, 2 * time.Second},
		"a long restart":  {runfolder.Tolerated, time.Hour, 4 * time.Second},
		"no restart":      {runfolder.Tolerated, 0, 0},
		"it still passes": {runfolder.Succeeded, time.Hour, 0},
	} {
		synctest.Test(t, func(t *testing.T) {
			began := time.Now()
			composer := &Composer{o: Options{IsRestarting: func() bool { return time.Since(began) < c.restart }}}
			composer.yieldToRestart(t.Context(), runfolder.Execution{To: int64(time.Second), Outcome: c.outcome})
			if got := time.Since(began).Round(time.Second); got != c.want {
				t.Errorf("%s: it paused for %v, want %v", name, got, c.want)
			}
		})
	}
}

func TestStreak_CountsTestsAndSeconds(t *testing.T) {
	long, many, quick := suite.Size{Time: time.Minute}, suite.Size{Tests: 50, Time: time.Second}, suite.Size{Time: time.Millisecond}
	some := suite.Size{Time: 4 * time.Second}
	relapsed, early, late := newStreak(some), newStreak(long), newStreak(long)
	relapsed.pass(some)
	relapsed.fail(false)
	early.fail(false)
	late.fail(true)
	for name, c := range map[string]struct {
		row  streak
		each suite.Size
		want int
	}{
		"many seconds":          {newStreak(long), long, 1},
		"many tests":            {newStreak(many), many, 1},
		"some seconds":          {newStreak(some), some, 2},
		"quick":                 {newStreak(quick), quick, 10},
		"a stall":               {newStreak(quick), long, 3},
		"tests are skipped":     {newStreak(many), quick, 10},
		"a relapse":             {relapsed, some, 6},
		"a failure in recovery": {early, long, 1},
		"a failure after that":  {late, long, 3},
	} {
		for !c.row.isLongEnough() {
			c.row.pass(c.each)
		}
		if c.row.passes != c.want {
			t.Errorf("%s: %d passes", name, c.row.passes)
		}
	}
}

func TestSuite_OfManyTestsPassesOnceAfterTheFaults(t *testing.T) {
	b := suiteBed(t, `echo '<testsuite>`+strings.Repeat("<testcase/>", 50)+`</testsuite>' >"$WHITEWATER_WORK/junit.xml"`)
	if err := b.TrySuite(t.Context(), time.Minute, false); err != nil {
		t.Fatal(err)
	}
	b.Finish(t.Context())
	if all := b.recorded().Executions; len(all) != 4 || all[3].Name != "finally_x" {
		t.Errorf("%+v", all)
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

package hunt_test

import (
	"context"
	"slices"
	"testing"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/runner/testcmd"
	"whitewater/internal/trial"
)

func TestHunt_AFlakySuiteDoesNotEndTheShrinking(t *testing.T) {
	ctx, runner := scriptedRunner(t, slices.Repeat([][]check.Finding{failing("durability", "lost")}, 200)...)
	o := optionsWith(newFolder(t, 1, 1), runner)
	o.ShrinkFor, o.First = time.Hour, true
	steady, calls := runner.OnRun, 0
	runner.OnRun = func(ctx context.Context, s trial.Spec) (trial.Outcome, error) {
		if calls++; calls == 8 {
			return trial.Outcome{}, testcmd.UnfitError("the suite must pass without faults")
		}
		return steady(ctx, s)
	}
	if _, failures, err := run(ctx, t, o); err != nil || calls <= 8 || len(failures) != 1 || failures[0].Smallest == nil {
		t.Errorf("%v after %d runs; failures %+v", err, calls, failures)
	}
}

package hunt_test

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

func TestHunt_AFlakySuiteDoesNotEndTheShrinking(t *testing.T) {
	ctx, o := scripted(t, newFolder(t, 1, 1), slices.Repeat([][]check.Finding{failing("durability", "lost")}, 200)...)
	o.ShrinkFor, o.First = time.Hour, true
	steady, calls := o.Run, 0
	o.Run = func(ctx context.Context, p *plan.Plan, seed uint64, dir string) (runfolder.Result, error) {
		if calls++; calls == 8 {
			return runfolder.Result{}, errors.New("the suite must pass without faults")
		}
		return steady(ctx, p, seed, dir)
	}
	if _, failures, err := run(ctx, t, o); err != nil || calls <= 8 || len(failures) != 1 || failures[0].Smallest == nil {
		t.Errorf("%v after %d runs; failures %+v", err, calls, failures)
	}
}

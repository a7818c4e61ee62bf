package trial_test

import (
	"context"
	"errors"
	"testing"

	"whitewater/internal/cluster"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/internal/trial"
	"whitewater/internal/trial/trialtest"
)

func TestRun_LeavesOutDiskFaultsOnlyForACallThatIsNeeded(t *testing.T) {
	for _, c := range []struct {
		name   string
		tries  bool // a call that is refused
		works  func(p *plan.Plan, watched bool) bool
		needed bool
		runs   int // for two plans with disk faults
	}{
		{"insists", true, func(_ *plan.Plan, watched bool) bool { return !watched }, true, 3},
		{"falls back", true, func(*plan.Plan, bool) bool { return true }, false, 2},
		{"falls back, and has a wrong file", true, func(*plan.Plan, bool) bool { return false }, false, 4},
		{"falls back, and fails by the fault", true, func(p *plan.Plan, _ bool) bool { return p.Name == "trial" }, false, 3},
		{"fails for another reason", false, func(_ *plan.Plan, watched bool) bool { return !watched }, false, 2},
	} {
		runs := 0
		runner := &trialtest.Script{OnRun: func(_ context.Context, s trial.Spec) (outcome trial.Outcome, err error) {
			var o cluster.Options
			runs++
			s.Plan.Prepare(&o)
			if o.Disks && c.tries {
				outcome.RefusedCalls = []string{"io_uring_setup"}
			}
			if !c.works(s.Plan, o.Disks) {
				outcome.Result.Load = map[string]int{"get": 9}
				return outcome, errBroken
			}
			outcome.Result.Load = map[string]int{"put": 9}
			return outcome, nil
		}}
		trials := trial.New(runner, (*system.System)(nil).OrDefault())
		for _, step := range []string{"sync: all", "sync: all", "kill: all"} {
			_, err := trials.Run(t.Context(), specOf(t, step))
			need, is := errors.AsType[*runfolder.NeedError](err)
			if is != (c.needed && step == "sync: all") || (is && need.Calls != "io_uring_setup") {
				t.Errorf("%s, with %s: %v", c.name, step, err)
			}
		}
		if runs != c.runs+1 || (trials.Need() != nil) != c.needed {
			t.Errorf("%s: %d runs, want %d; the need is %v", c.name, runs, c.runs+1, trials.Need())
		}
	}
}

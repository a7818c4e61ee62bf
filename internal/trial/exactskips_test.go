package trial_test

import (
	"context"
	"slices"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
	"whitewater/internal/trial/trialtest"
)

// The plan has no stride of its own: the run has taken one for its last check.
func TestRun_RepeatsWithExactSkips(t *testing.T) {
	for script, want := range map[string]check.Verdict{"mf": check.Fail, "mp": check.Unknown, "mi": check.Unknown} {
		s, spec := newScripted(t, script), specOf(t, "kill: n1")
		got, err := s.settle(spec, triesOf(1, false))
		if err != nil || got.Result.Verdict != want || spec.Plan.Cluster.ExactSkips || !s.specs[1].Plan.Cluster.ExactSkips {
			t.Errorf("%s: the verdict is %s (%v), want %s; the plans are %+v", script, got.Result.Verdict, err, want, s.specs)
		}
	}
}

func TestRun_ARepeatHasTheRoundsOfTheFirstRun(t *testing.T) {
	spec, grown := specOf(t, "kill: n1"), specOf(t, "{kill: n1}, {checkpoint: true}, {kill: n2}").Plan
	spec.NextRound = func(*runfolder.Folder) *plan.Plan { return grown }
	var rounds []int
	runner := &trialtest.Script{OnRun: func(_ context.Context, s trial.Spec) (trial.Outcome, error) {
		rounds = append(rounds, len(plan.Rounds(s.Plan)))
		if s.NextRound == nil {
			return letters()['p'], nil
		}
		s.NextRound(nil)
		return letters()['m'], nil
	}}
	got, err := trial.New(runner, nil).Run(t.Context(), spec)
	if err != nil || got.Spec.Plan != grown || !slices.Equal(rounds, []int{1, 2}) || len(plan.Rounds(spec.Plan)) != 1 {
		t.Errorf("the runs began with %v rounds: %v", rounds, err)
	}
}

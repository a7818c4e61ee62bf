package trial_test

import (
	"context"
	"slices"
	"testing"

	"whitewater/internal/evidence/suite"
	"whitewater/internal/runner/testcmd"
	"whitewater/internal/trial"
	"whitewater/internal/trial/trialtest"
)

func TestRun_TakesTheWholeSuiteIfItsTestCannotRunAlone(t *testing.T) {
	for test, want := range map[string][]string{"alone": {"alone"}, "needy": {"needy", ""}, "unknown": {""}} {
		var made []string
		trials := trial.New(&trialtest.Script{OnRun: func(_ context.Context, s trial.Spec) (trial.Outcome, error) {
			made = append(made, s.OnlyTest)
			if s.OnlyTest == "needy" {
				return trial.Outcome{}, testcmd.UnfitError("")
			}
			return letters()['p'], nil
		}}, nil)
		trials.KnowTests([]string{"alone", "needy"})
		spec := specOf(t, "kill: n1")
		spec.OnlyTest = test
		if _, err := trials.Run(t.Context(), spec); err != nil || !slices.Equal(made, want) {
			t.Errorf("%s: the runs had %q (%v), want %q", test, made, err, want)
		}
	}
}

func TestRun_CalibratesOnlyIfOldDataDoesNotExplainAStuckTest(t *testing.T) {
	stuck := suite.Failure{Test: "seat", Assertion: "taken"}
	for said, want := range map[string][]string{"taken": {"seat"}, "other words": {"seat", ""}} {
		var experiments []string
		left := suite.Leftover{Try: suite.Try{Failures: []suite.Failure{{Test: "seat", Assertion: said}}}, Lasts: true}
		script := &trialtest.Script{OnRejudge: func(suite.Record) trial.Outcome { return letters()['p'] }}
		script.OnRun = func(_ context.Context, s trial.Spec) (trial.Outcome, error) {
			if s.Experiment != nil {
				experiments = append(experiments, s.OnlyTest)
				return trial.Outcome{Study: suite.Study{Complete: true, Patience: 1, Leftovers: []suite.Leftover{left}}}, nil
			}
			outcome := letters()['n']
			outcome.NeedsStudy = true
			outcome.Need.Stuck = stuck
			return outcome, nil
		}
		trials := trial.New(script, nil)
		trials.KnowTests([]string{"seat", "other"})
		for range 2 {
			if _, err := trials.Run(t.Context(), specOf(t, "kill: n1")); err != nil {
				t.Fatal(err)
			}
		}
		if !slices.Equal(experiments, want) {
			t.Errorf("%s: the experiments had the tests %q, want %q", said, experiments, want)
		}
	}
}

package trial

import (
	"context"
	"os"
	"slices"

	"whitewater/internal/evidence/suite"
	"whitewater/internal/runner/testcmd"
)

// KnowTests is [Runner.KnowTests].
func (t *Trials) KnowTests(tests []string) { t.runner.KnowTests(tests) }

// runNarrowly makes a run with its Spec.OnlyTest, or else with the whole suite. That test may need data which another has made.
func (t *Trials) runNarrowly(ctx context.Context, s Spec) (Outcome, error) {
	if t.runner.KnowsTest(s.OnlyTest) {
		outcome, err := t.runner.Run(ctx, s)
		if !testcmd.IsUnfitSuite(err) {
			return outcome, err
		}
		if err := os.RemoveAll(s.Dir); err != nil {
			return outcome, err
		}
	}
	s.OnlyTest = ""
	return t.runner.Run(ctx, s)
}

func (q *inquiry) hasOneStuckTest() bool {
	return q.needsStudy() && q.trials.runner.KnowsTest(q.outcome.Need.Stuck.Test)
}

// seekLeftoversAlone is seekLeftovers for a single test, which needs no study of the others.
func (q *inquiry) seekLeftoversAlone(ctx context.Context) error {
	k, stuck := q.lockStudied(), q.outcome.Need.Stuck
	defer k.mu.Unlock()
	if !k.study.IsLastingTrip(stuck) && !slices.Contains(k.aimedAlone, stuck.Test) {
		aimed, err := q.aimAt(ctx, suite.Try{Failures: []suite.Failure{stuck}}, stuck.Test)
		if err != nil || !aimed.Complete {
			return err
		}
		k.aimedAlone = append(k.aimedAlone, stuck.Test)
		if aimed.IsLastingTrip(stuck) {
			k.study.AimedAt = append(slices.Clip(k.study.AimedAt), stuck)
			k.study.Leftovers = slices.Concat(k.study.Leftovers, aimed.Leftovers)
		}
	}
	if !k.study.IsLastingTrip(stuck) {
		return nil
	}
	return q.rejudge(ctx, k.record())
}

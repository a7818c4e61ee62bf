package trial

import (
	"context"
	"errors"
	"os"
	"slices"

	"whitewater/internal/evidence/suite"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner"
	"whitewater/internal/runner/testcmd"
)

// mostAims limits the searches for leftovers after one run.
const mostAims = 2

func (q *inquiry) mayHaveTripped() bool {
	return q.err == nil && len(q.outcome.Trips) > 0
}

// seekLeftovers interrupts the tests that have failed, unless that was done for an earlier run. It then judges the run again.
func (q *inquiry) seekLeftovers(ctx context.Context) error {
	k := q.lockStudied()
	defer k.mu.Unlock()
	record := q.record
	made := 0
	var untried []suite.Failure
	for _, try := range q.outcome.Trips {
		if k.hasAimedAt(try) {
			continue
		}
		if made == mostAims || q.hasClearerResult() {
			untried = append(untried, try.Failures...)
			continue
		}
		made++
		aimed, err := q.aimAt(ctx, try, "")
		if err != nil {
			return err
		}
		if ctx.Err() != nil || !aimed.Complete {
			return q.rejudge(ctx, suite.Record{Cancelled: true})
		}
		k.study.AimedAt = slices.Concat(k.study.AimedAt, try.Failures)
		k.study.Leftovers = slices.Concat(k.study.Leftovers, aimed.Leftovers)
		k.study.Missed = slices.Concat(k.study.Missed, aimed.Missed)
	}
	record.Study.Missed = slices.Concat(k.study.Missed, slices.DeleteFunc(untried, k.study.HasAimedAt))
	record.Study.AimedAt = k.study.AimedAt
	record.Study.Leftovers = k.study.Leftovers
	return q.rejudge(ctx, record)
}

// hasClearerResult reports whether a drawn plan has a wrong result that old data cannot explain. The others are then not worth a start each.
func (q *inquiry) hasClearerResult() bool {
	return q.Spec.Plan.BestEffort && q.PassesOtherwise && q.outcome.HasClearResult
}

func (k *studied) hasAimedAt(try suite.Try) bool {
	return !slices.ContainsFunc(try.Failures, func(f suite.Failure) bool {
		return !k.study.IsLastingTrip(f) && !k.study.HasAimedAt(f)
	})
}

// aimAt interrupts the tests that have failed in a try. It runs only one test, or all for "".
func (q *inquiry) aimAt(ctx context.Context, try suite.Try, only string) (suite.Study, error) {
	p, patience, err := runner.StudyPlan(q.Spec.Plan, 0)
	if err != nil {
		return suite.Study{}, err
	}
	s := q.Spec.beside(p, ".study").withPurpose("a control run, to see whether a test only fails on its own old data", runfolder.Result{})
	s.Experiment = &Experiment{Salt: mostStudies + 1, Patience: patience, Scope: suite.Scope{Aim: &try}}
	s.OnlyTest = only
	outcome, err := q.trials.runner.Run(ctx, s)
	if ctx.Err() != nil || testcmd.IsUnfitSuite(err) {
		err = nil
	}
	return outcome.Study, errors.Join(err, os.RemoveAll(s.Dir))
}

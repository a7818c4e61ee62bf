package launch

import (
	"context"
	"errors"
	"maps"
	"os"
	"slices"
	"sync"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner"
	"whitewater/internal/runner/scenario"
)

// mostStudies limits the attempts of one command to get a whole study.
const mostStudies = 2

// studied is what a command has learned about the user's suite. Runs that need it wait for each other.
type studied struct {
	mu        sync.Mutex
	attempts  int
	study     suite.Study
	confirmed map[string]suite.Repeats // by form; these wrong results need no more repeats
}

// examine judges a run again if experiments with the suite can change its verdict. They are made in folders beside that of the run.
func (k *studied) examine(ctx context.Context, p *scenario.Scenario, o scenario.Options, first scenario.Result) (scenario.Result, error) {
	slowest, needs := judge.NeedsStudy(first)
	if !needs {
		return first, nil
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	aside := runner.WithRounds(o, nil)
	aside.Dir = o.Dir + ".study"
	aside.Watch = nil
	aside.StepPause = 0
	aside.Decided = nil
	if err := k.learn(ctx, p, aside, slowest); err != nil {
		return first, err
	}
	folder, err := runfolder.Open(o.Dir)
	if err != nil {
		return first, err
	}
	record := suite.Record{Study: k.study, Repeats: maps.Clone(k.confirmed)}
	if err := folder.WriteJSON(runfolder.SuiteFile, record); err != nil {
		return first, err
	}
	second, err := scenario.Check(context.WithoutCancel(ctx), o.Dir)
	if err != nil || second.Verdict == check.Fail || !k.study.Complete {
		return second, err
	}
	wrong, err := judge.WrongResults(folder)
	if err != nil || len(wrong) == 0 {
		return second, err
	}
	record.Repeats, err = k.repeat(ctx, p, aside, wrong)
	if err := errors.Join(err, folder.WriteJSON(runfolder.SuiteFile, record)); err != nil {
		return first, err
	}
	return scenario.Check(context.WithoutCancel(ctx), o.Dir)
}

// learn makes the study, unless there is one that has waited long enough for such a request.
func (k *studied) learn(ctx context.Context, p *scenario.Scenario, o scenario.Options, slowest time.Duration) error {
	isEnough := k.study.Complete && slowest < k.study.Patience
	if isEnough || k.study.Stuck || k.attempts == mostStudies || ctx.Err() != nil {
		return nil
	}
	k.attempts++
	study, err := runner.Study(ctx, p, runner.WithOtherSeeds(o, k.attempts), slowest)
	if study.Complete || (len(study.Calm) > 0 && !k.study.Complete) {
		k.study = study
	}
	if ctx.Err() != nil || (IsUnfit(err) && p.BestEffort) { // a flaky test must not end a hunt
		err = nil
	}
	return errors.Join(err, os.RemoveAll(o.Dir))
}

// repeat runs a plan again until one of its wrong results is confirmed, or none will be.
func (k *studied) repeat(ctx context.Context, p *scenario.Scenario, o scenario.Options, wrong []judge.Sighting) (map[string]suite.Repeats, error) {
	all := map[string]suite.Repeats{}
	for _, w := range wrong {
		all[w.Form()] = k.confirmed[w.Form()]
	}
	isOpen := func(w judge.Sighting) bool { return !all[w.Form()].AreEnough(k.study) }
	isConfirmed := func(w judge.Sighting) bool { return all[w.Form()].Confirm(k.study) }
	for n := 1; slices.ContainsFunc(wrong, isOpen) && !slices.ContainsFunc(wrong, isConfirmed) && ctx.Err() == nil; n++ {
		err := k.repeatOnce(ctx, roundsFor(p, wrong[slices.IndexFunc(wrong, isOpen)], all), runner.WithOtherSeeds(o, -n), wrong, all)
		if err := errors.Join(err, os.RemoveAll(o.Dir)); err != nil {
			return all, err
		}
	}
	for _, w := range slices.DeleteFunc(slices.Clone(wrong), func(w judge.Sighting) bool { return !isConfirmed(w) }) {
		k.confirmed[w.Form()] = all[w.Form()]
	}
	return all, nil
}

// roundsFor returns the round of a wrong result, and after a miss all rounds up to it.
func roundsFor(p *plan.Plan, w judge.Sighting, all map[string]suite.Repeats) *plan.Plan {
	if w.Round >= len(plan.Rounds(p)) || plan.HasStep(p, func(st *plan.Step) bool { return st.Repeat != nil }) { // checkpoints were repeated
		return p
	}
	if all[w.Form()].Missed > 0 {
		return plan.OnlyRounds(p, 0, w.Round)
	}
	return plan.OnlyRounds(p, w.Round, w.Round)
}

func (k *studied) repeatOnce(ctx context.Context, p *scenario.Scenario, o scenario.Options, wrong []judge.Sighting, all map[string]suite.Repeats) error {
	folder, err := runner.Run(ctx, p, o)
	if ctx.Err() != nil {
		return nil
	}
	if err != nil && !IsUnfit(err) {
		return err
	}
	if err := folder.WriteJSON(runfolder.SuiteFile, suite.Record{Study: k.study}); err != nil {
		return err
	}
	for _, w := range wrong {
		tries, err := judge.TriesUntil(w, folder)
		if err != nil {
			return err
		}
		repeats := all[w.Form()]
		if tries == 0 {
			repeats.Missed++
		} else {
			repeats.Recurred = append(repeats.Recurred, tries)
		}
		all[w.Form()] = repeats
	}
	return nil
}

package trial

import (
	"context"
	"slices"

	"whitewater/internal/cluster"
	"whitewater/internal/evidence/suite"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner"
	"whitewater/internal/runner/testcmd"
	"whitewater/internal/trial/known"
)

// Processes is the [Runner] that starts a real system.
type Processes struct {
	Accepted known.List // these failures do not end a run early
	// Shared has the options that all runs have in common: the system, its programs and its driver.
	Shared runner.Options

	learned learned
}

// Run implements [Runner].
func (r *Processes) Run(ctx context.Context, s Spec) (Outcome, error) {
	o := r.options(s)
	if s.Experiment != nil {
		return experiment(ctx, s.Plan, o, *s.Experiment)
	}
	if o.Decided == nil && len(r.Accepted) > 0 && s.Plan.BestEffort && s.Plan.ExpectFail == nil {
		o.Decided = r.hasFailedAnew
		o.NextRound = untilFailure(ctx, o.NextRound)
	}
	result, err := s.Holder.run(ctx, s.Plan, o)
	if s.OnlyTest == "" {
		r.learned.add(s.Dir)
	}
	outcome := Outcome{Result: result, RefusedCalls: cluster.RefusedCalls(s.Dir)}
	outcome.Need, outcome.NeedsStudy = judge.NeedsStudy(result)
	return outcome, err
}

func (r *Processes) options(s Spec) runner.Options {
	o := r.Shared
	o.Dir = s.Dir
	o.Seed = s.Seed
	o.Try = s.Try
	o.Again = s.Again
	o.Progress = s.Progress
	o.NextRound = s.NextRound
	o.Decided = s.Decided
	o.Watch = s.Watch
	o.Switch = s.Switch
	o.Manner = s.Manner
	o.Learned = r.learned.get()
	if s.Experiment != nil && s.OnlyTest == "" { // it learns the names from its own runs of the suite
		o.Learned.Tests = nil
	}
	return o
}

func experiment(ctx context.Context, p *plan.Plan, o runner.Options, e Experiment) (Outcome, error) {
	o.Salt = uint64(e.Salt)
	o.NoLastChecks = true
	o.StudyPatience = e.Patience
	o.StudyScope = e.Scope
	folder, err := runner.Run(ctx, p, o)
	if e.Patience > 0 {
		if err != nil {
			return Outcome{}, err
		}
		return readStudy(folder)
	}
	if err != nil && !testcmd.IsUnfitSuite(err) { // a suite that fails before the faults has missed its wrong results
		return Outcome{}, err
	}
	if err := folder.WriteJSON(runfolder.SuiteFile, suite.Record{Study: e.Study}); err != nil {
		return Outcome{}, err
	}
	if e.IsControl {
		controls, err := judge.ByControl(e.Seek, folder)
		return Outcome{Controls: controls}, err
	}
	var outcome Outcome
	for _, w := range e.Seek {
		tries, err := judge.TriesUntil(w, folder)
		if err != nil {
			return Outcome{}, err
		}
		outcome.Tries = append(outcome.Tries, tries)
	}
	return outcome, nil
}

func readStudy(folder *runfolder.Folder) (Outcome, error) {
	written, err := runfolder.ReadSuite(folder)
	if written == nil { // the system did not start
		return Outcome{}, err
	}
	return Outcome{Study: written.Study}, nil
}

// KnowTests implements [Runner].
func (r *Processes) KnowTests(tests []string) { r.learned.setTests(tests) }

// KnowsTest implements [Runner].
func (r *Processes) KnowsTest(test string) bool { return slices.Contains(r.learned.get().Tests, test) }

// AtCheckpoint implements [Runner].
func (r *Processes) AtCheckpoint(ctx context.Context, folder *runfolder.Folder, record *suite.Record) (runfolder.Result, error) {
	r.learned.add(folder.Dir)
	if record != nil {
		if err := folder.WriteJSON(runfolder.SuiteFile, record); err != nil {
			return runfolder.Result{}, err
		}
	}
	return judge.AtCheckpoint(ctx, folder)
}

// Rejudge implements [Runner].
func (*Processes) Rejudge(ctx context.Context, dir string, record suite.Record) (Outcome, error) {
	folder, err := runfolder.Open(dir)
	if err != nil {
		return Outcome{}, err
	}
	if err := folder.WriteJSON(runfolder.SuiteFile, record); err != nil {
		return Outcome{}, err
	}
	result, err := judge.Rewrite(ctx, dir)
	outcome := Outcome{Result: result}
	outcome.Need, outcome.NeedsStudy = judge.NeedsStudy(result)
	if err != nil {
		return outcome, err
	}
	open, err := judge.QuestionsOf(folder)
	outcome.Wrong = open.Wrong
	outcome.Uncontrolled = open.Uncontrolled
	outcome.Trips = open.Trips
	outcome.HasClearResult = open.HasClearResult
	return outcome, err
}

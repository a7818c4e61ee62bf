package launch

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"path/filepath"
	"runtime/debug"
	"slices"

	"whitewater/internal/base/plural"
	"whitewater/internal/base/shell"
	"whitewater/internal/check"
	"whitewater/internal/launch/labnode"
	"whitewater/internal/plan/stage"
	"whitewater/internal/report/terminal"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner"
	"whitewater/internal/trial"
)

// Judge settles the verdict of a scenario. Each try has a new subfolder. Judge prints and reports each try, and returns the last.
func (s *Launcher) Judge(ctx context.Context, one Scenario, folder string, screen *terminal.Terminal) (runfolder.Result, error) {
	t := &tries{launcher: s, one: one, folder: folder, screen: screen, seed: s.Seed}
	t.retried = func(r runfolder.Result) { terminal.Retried(screen, r) }
	t.watcher = s.watcherOf(ctx, t.name())
	result, err := t.end(t.settle(ctx))
	if !runfolder.NeverBegan(result) { // the summary counts those
		screen.Ended(result)
	}
	if _, ok := errors.AsType[*runfolder.NeedError](err); ok { // it ends the tries of this scenario, and nothing else
		err = nil
	}
	return result, err
}

// tries shows the tries of one scenario.
type tries struct {
	launcher *Launcher
	one      Scenario
	folder   string
	screen   *terminal.Terminal
	watcher  func(runner.Live) (runner.Observer, error) // may be nil
	seed     uint64                                     // of the first try
	retried  func(runfolder.Result)                     // shows a try that another one follows
	present  trial.Spec

	label        string // tells the runs of a series apart
	discardsPass bool   // the caller deletes the folder after a pass, so it needs no report
}

func (t *tries) name() string { return t.one.Name + t.one.settings + t.label }

func (t *tries) settle(ctx context.Context) (c trial.Case, err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("%s: panic: %v\n%s", t.one.Name, p, debug.Stack())
		}
	}()
	t.present = t.spec(1, seedOfTry(t.seed, 1))
	if ctx.Err() != nil {
		c.Result = runfolder.Result{Verdict: check.Unknown, Summary: "not run: interrupted", Interrupted: true}
		return c, nil
	}
	t.screen.Started(t.name())
	c, err = t.launcher.Trials.Run(ctx, t.present)
	if err != nil {
		return c, err
	}
	terms := t.terms()
	if slices.ContainsFunc(c.Result.Findings, func(f check.Finding) bool { return f.Kind == runfolder.AboutCheckThatWrote }) {
		terms.Tries.Most++ // this try has only shown how to run the checkpoints
	}
	c, err = t.launcher.Trials.Settle(ctx, c, terms)
	if _, ok := errors.AsType[trial.ControlError](err); ok {
		t.screen.Warn(err.Error())
		return c, nil
	}
	return c, err
}

func (t *tries) terms() trial.Terms {
	s := t.launcher
	judgeable := !s.sweeps() && (t.one.ExpectFail != nil || !t.one.Own) && !s.lacksLoad(t.one)
	terms := trial.Terms{Tries: &trial.Tries{Most: cmp.Or(s.Tries, trial.DefaultTries), Judgeable: judgeable, Next: t.next}}
	if s.Control {
		terms.Control = func(dir string) error {
			_, err := ReportMoved(dir, s.Typed()+" "+shell.Quote(filepath.Join(dir, runfolder.ScenarioFile)))
			return err
		}
	}
	return terms
}

func (t *tries) next(ended trial.Case) trial.Spec {
	result, _ := t.end(ended, nil) // only a try that could not run has an error
	t.retried(result)
	try := t.present.Try + 1
	seed := seedOfTry(t.seed, try)
	if ended.KeepsSeed() {
		seed = t.present.Seed
	}
	t.present = t.spec(try, seed)
	t.screen.Started(t.name())
	return t.present
}

func (t *tries) spec(try int, seed uint64) trial.Spec {
	s := t.launcher
	spec := trial.Spec{
		Plan: t.one.Plan, Dir: folderOfTry(t.folder, t.one, try), Seed: seed, Try: try,
		Watch: t.watcher, Holder: s.Holder,
		Progress: func(p stage.Progress) { t.screen.Progress(t.name(), p) },
	}
	spec.StepPause = s.StepPause
	if s.Again != nil {
		spec.Again = s.Again(spec.Seed)
	} else {
		spec.Again = fmt.Sprintf("%s %s%s --seed %d", s.Typed(), shell.Quote(t.one.Arg()), t.one.settings, spec.Seed)
	}
	return spec
}

// end writes the report of the present try.
func (t *tries) end(c trial.Case, err error) (runfolder.Result, error) {
	s := t.launcher
	result := c.Result
	hasRun := err == nil
	if !hasRun {
		result, err = s.notRun(t.one, t.present.Dir, err)
	}
	result.Scenario = t.one.Name
	result.ExpectsFailure = t.one.ExpectFail != nil
	result.PlantedBug = t.one.Cluster.Mutant
	result.Description = t.one.Description
	result.File = t.one.File
	result.Settings = t.one.settings
	result.Seed = t.present.Seed
	result.Again = t.present.Again
	result.Notes = labnode.Cite(s.Notes, t.one.Notes)
	if hasRun && result.Folder != "" {
		if !t.discardsPass || result.Verdict != check.Pass {
			writeReport(&result, s.hasIndex, t.screen)
		}
		s.acceptKnown(t.one.Plan, &result, leftUndone)
		s.deleteData(result, t.screen)
	}
	t.tellRepeats(c.Doubts)
	return result, err
}

// tellRepeats says what the repeats of a try in doubt have shown.
func (t *tries) tellRepeats(doubts []trial.Doubt) {
	for _, d := range doubts {
		if d.Repeats > 0 {
			told := fmt.Sprintf("the finding of %s came back in %d of %s", d.Check, d.Recurred, plural.Count(d.Repeats, "repeat"))
			t.screen.Progress(t.name(), stage.Progress{Purpose: told})
		}
	}
}

// seedOfTry derives the seed of a try from the seed of the whole run. The first try uses that seed itself.
func seedOfTry(run uint64, try int) uint64 {
	if try == 1 {
		return run
	}
	return 1 + rand.New(rand.NewPCG(run, uint64(try))).Uint64N(math.MaxUint32)
}

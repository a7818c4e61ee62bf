package launch

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"runtime/debug"
	"slices"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"whitewater/internal/base/shell"
	"whitewater/internal/check"
	"whitewater/internal/launch/labnode"
	"whitewater/internal/report/page"
	"whitewater/internal/report/sweep"
	"whitewater/internal/report/terminal"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/scenario"
)

// Run runs the scenarios in a new folder, up to Parallel at the same time. It prints each result and the summary, and returns the verdict.
func (s *Suite) Run(ctx context.Context, out io.Writer) (check.Verdict, error) {
	started := time.Now()
	folder, err := s.CreateFolder()
	if err != nil {
		return "", err
	}
	style := StyleOf(out)
	style.Brief = s.sweeps()
	screen := terminal.NewTerminal(out, style)
	screen.Planned(len(s.Scenarios))
	results := make([]scenario.Result, len(s.Scenarios))
	var group errgroup.Group
	var unfit atomic.Bool // further scenarios would only repeat that error
	group.SetLimit(max(1, s.Parallel))
	for i, one := range s.Scenarios {
		group.Go(func() (err error) {
			if unfit.Load() {
				results[i].Verdict = leftOut
			} else if results[i], err = s.Judge(ctx, one, folder, screen); IsUnfit(err) {
				unfit.Store(true)
			}
			return err
		})
	}
	err = group.Wait()
	results = slices.DeleteFunc(results, func(r scenario.Result) bool { return r.Verdict == leftOut })
	run := page.Index{Seed: s.Seed, Started: started, Took: time.Since(started)}
	var where string
	var pageErr error
	if s.sweeps() {
		where, pageErr = s.compare(run, folder, results, screen)
	} else {
		where = WriteIndex(run, folder, results, screen)
	}
	screen.Skipped(s.Skipped + len(s.Scenarios) - len(results))
	return Verdict(results), errors.Join(err, pageErr, Summarize(folder, where, results, run.Took, screen), screen.Err())
}

func (s *Suite) sweeps() bool { return len(sweep.Combinations(s.Settings)) > 1 }

// Judge tries a scenario until it has a verdict, each time in a new subfolder. It prints and reports each try, and returns the last.
func (s *Suite) Judge(ctx context.Context, one Scenario, folder string, screen *terminal.Terminal) (scenario.Result, error) {
	judgeable := !s.sweeps() && (one.ExpectFail != nil || !one.Own) && !s.lacksLoad(one)
	result, err := untilJudged(cmp.Or(s.Tries, DefaultTries), judgeable, func(try int) (scenario.Result, error) {
		return s.try(ctx, one, folder, try, screen)
	})
	if _, ok := errors.AsType[*runfolder.NeedError](err); ok { // it ends the tries of this scenario, and nothing else
		err = nil
	}
	return result, err
}

func (s *Suite) try(ctx context.Context, one Scenario, folder string, try int, screen *terminal.Terminal) (result scenario.Result, err error) {
	name := one.Name + one.settings
	o := scenario.Options{
		Dir: folderOfTry(folder, one, try), Seed: seedOfTry(s.Seed, try), Try: try, StepPause: s.StepPause, Watch: s.Watch,
		Progress: func(p scenario.Progress) { screen.Progress(name, p) },
	}
	if o.Again = fmt.Sprintf("%s %s%s --seed %d", s.Typed(), shell.Quote(one.Arg()), one.settings, o.Seed); s.Again != nil {
		o.Again = s.Again(o.Seed)
	}
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("%s: panic: %v\n%s", one.Name, p, debug.Stack())
		}
		ran := err == nil
		if !ran {
			result, err = s.notRun(one, o.Dir, err)
		}
		result.Scenario, result.File, result.Settings, result.Seed, result.Again = one.Name, one.File, one.settings, o.Seed, o.Again
		result.Notes = labnode.Cite(s.Notes, one.Notes)
		if ran && result.Folder != "" {
			WriteReport(&result, screen)
			s.deleteData(result, screen)
		}
		screen.Ended(result)
	}()
	if ctx.Err() != nil {
		return scenario.Result{Verdict: check.Unknown, Summary: "not run: interrupted", Interrupted: true}, nil
	}
	screen.Started(name)
	if result, err = s.Once(ctx, one.Scenario, o); err == nil && s.Control && result.Verdict == check.Fail && one.ExpectFail == nil {
		if err := s.control(ctx, one.Scenario, o, &result); err != nil {
			screen.Warn("the control runs did not end: " + err.Error())
		}
	}
	return result, err
}

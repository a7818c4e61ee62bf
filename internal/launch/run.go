package launch

import (
	"context"
	"errors"
	"io"
	"slices"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"whitewater/internal/check"
	"whitewater/internal/report/page"
	"whitewater/internal/report/sweep"
	"whitewater/internal/report/terminal"
	"whitewater/internal/runfolder"
)

// Run runs the scenarios in a new folder, up to Parallel at the same time. It prints each result and the summary, and returns the verdict.
func (s *Launcher) Run(ctx context.Context, out io.Writer) (check.Verdict, error) {
	if s.Count > 1 {
		return s.runSeries(ctx, out)
	}
	started := time.Now()
	folder, err := s.CreateFolder()
	if err != nil {
		return "", err
	}
	style := StyleOf(out)
	style.Brief = s.sweeps()
	screen := terminal.NewTerminal(out, style)
	s.hasIndex = len(s.Scenarios) > 1
	defer s.joinDashboards(ctx, out, screen)()
	screen.Planned(len(s.Scenarios))
	terminal.Tabulate(screen, s.Seed, rowNames(s.Scenarios))
	terminal.Divide(screen, parts(s.Scenarios)...)
	results := make([]runfolder.Result, len(s.Scenarios))
	var group errgroup.Group
	var unfit atomic.Bool // further scenarios would only repeat that error
	group.SetLimit(max(1, s.Parallel))
	for i, one := range s.Scenarios {
		group.Go(func() (err error) {
			if unfit.Load() {
				results[i].Verdict = leftOut
				return nil
			}
			results[i], err = s.Judge(ctx, one, folder, screen)
			if IsUnfit(err) {
				unfit.Store(true)
			}
			return err
		})
	}
	err = group.Wait()
	results = slices.DeleteFunc(results, func(r runfolder.Result) bool { return r.Verdict == leftOut })
	run := page.Index{Seed: s.Seed, Started: started, Took: time.Since(started)}
	var where string
	var pageErr error
	if s.sweeps() {
		where, pageErr = s.compare(run, folder, results, screen)
	} else {
		where = WriteIndex(run, folder, results, screen)
	}
	s.adviseOnKnown(results, screen)
	s.warnOfGaps(screen)
	screen.Skipped(s.Skipped + len(s.Scenarios) - len(results))
	return Verdict(results), errors.Join(err, pageErr, Summarize(folder, where, results, run.Took, screen), screen.Err())
}

func (s *Launcher) sweeps() bool { return len(sweep.Combinations(s.Settings)) > 1 }

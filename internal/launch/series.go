package launch

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"whitewater/internal/base/shell"
	"whitewater/internal/check"
	"whitewater/internal/report/dashboards"
	"whitewater/internal/report/page"
	"whitewater/internal/report/series"
	"whitewater/internal/report/terminal"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
)

// seriesRun runs each scenario Count times. It keeps no result of a run, so its memory does not grow with Count.
type seriesRun struct {
	launcher *Launcher
	folder   string
	screen   *terminal.Terminal
	display  *terminal.Series
	hasError atomic.Bool // further runs would only repeat it

	mu    sync.Mutex    // guards the fields below, and the rows
	rows  []*series.Row // in the order of the launcher's scenarios
	tally series.Tally  // the rows, without those of scenarios that have turned out to be skipped
	known knownFindings
}

// runSeries is [Launcher.Run] for a Count above 1.
func (s *Launcher) runSeries(ctx context.Context, out io.Writer) (check.Verdict, error) {
	started := time.Now()
	folder, err := s.CreateFolder()
	if err != nil {
		return "", err
	}
	if dashboards.IsWatched(dashboards.Folder) {
		fmt.Fprintln(out, "        (make watch does not show runs with --count: repeat one with its seed to watch it)")
	}
	s.hasIndex = true
	r := &seriesRun{launcher: s, folder: folder, screen: terminal.NewTerminal(out, StyleOf(out))}
	for _, one := range s.Scenarios {
		r.rows = append(r.rows, s.rowOf(one))
	}
	r.tally = slices.Clone(r.rows)
	r.display = terminal.NewSeries(r.screen, r.tally, max(1, s.Parallel), s.Seed)
	err = r.runAll(ctx)

	took := time.Since(started)
	where := r.writeIndex(page.Index{Seed: s.Seed, Started: started, Took: took})
	r.known.advise(s, r.screen)
	r.screen.Skipped(s.Skipped + len(r.rows) - len(r.tally))
	r.display.Summary(r.tally, where, took)
	return r.tally.Total().Verdict(), errors.Join(err, Publish(folder, where, r.tally.Results(), r.screen), r.screen.Err())
}

func (s *Launcher) rowOf(one Scenario) *series.Row {
	again := fmt.Sprintf("%s %s%s --count %d --seed %d", s.Typed(), shell.Quote(one.Arg()), one.settings, s.Count, s.Seed)
	return &series.Row{
		Counts:   series.Counts{Planned: s.Count},
		Scenario: runfolder.Result{Scenario: one.Name, File: one.File, Settings: one.settings, Description: one.Description, Seed: s.Seed, Again: again},
	}
}

// runAll lets the scenarios take turns, so that a series that is stopped early has run each about equally often.
func (r *seriesRun) runAll(ctx context.Context) error {
	s := r.launcher
	isStopped := func() bool { return ctx.Err() != nil || r.hasError.Load() }
	var group errgroup.Group
	group.SetLimit(max(1, s.Parallel))
	for number := 1; number <= s.Count && !isStopped(); number++ {
		for i, one := range s.Scenarios {
			group.Go(func() error {
				if isStopped() {
					return nil
				}
				return r.runOne(ctx, one, r.rows[i], number)
			})
		}
	}
	return group.Wait()
}

func (r *seriesRun) runOne(ctx context.Context, one Scenario, row *series.Row, number int) error {
	s := r.launcher
	one.folder = fmt.Sprintf("%s-run-%0*d", cmp.Or(one.folder, one.Name), len(strconv.Itoa(s.Count)), number)
	t := &tries{launcher: s, one: one, folder: r.folder, screen: r.screen, watcher: s.Watch, seed: seedOfRun(s.Seed, number)}
	t.label = fmt.Sprint(" #", number)
	t.discardsPass = !s.KeepData
	t.retried = func(runfolder.Result) { r.display.Drop(t.name()) }
	result, err := t.end(t.settle(ctx))
	r.display.Drop(t.name())
	if t.discardsPass && result.Verdict == check.Pass {
		r.deleteTries(one, t.present.Try)
	}
	if !trial.IsCutOff(result) {
		r.count(row, result)
	}
	if _, ok := errors.AsType[*runfolder.NeedError](err); ok || err == nil { // it concerns only this scenario
		return nil
	}
	r.hasError.Store(true)
	return err
}

func (r *seriesRun) deleteTries(one Scenario, last int) {
	for try := 1; try <= last; try++ {
		if err := os.RemoveAll(folderOfTry(r.folder, one, try)); err != nil {
			r.screen.Warn("cannot delete the folder of a run that has passed: " + err.Error())
		}
	}
}

func (r *seriesRun) count(row *series.Row, result runfolder.Result) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if result.Verdict == leftOut {
		r.skip(row, result)
		return
	}
	r.known.add(r.launcher, result)
	isNewKind := row.Add(result)
	r.display.Ended(result, isNewKind, r.tally.Total())
}

// skip takes a scenario out of the tally, and says so once. The caller holds mu.
func (r *seriesRun) skip(row *series.Row, result runfolder.Result) {
	i := slices.Index(r.tally, row)
	if i < 0 || row.Finished() > 0 {
		return
	}
	r.tally = slices.Delete(r.tally, i, i+1)
	r.display.Ended(result, false, r.tally.Total())
}

// writeIndex writes a page with a row for each scenario. It returns its path, or the folder if writing fails.
func (r *seriesRun) writeIndex(run page.Index) string {
	run.Examples = map[string][]page.Example{}
	for _, row := range r.tally {
		e := page.EntryOf(row.Result())
		for _, kind := range row.Kinds {
			example := page.Example{Title: kind.String(), Story: kind.Story, Again: kind.Again}
			if kind.Report != "" {
				example.Link = linkTo(runfolder.Result{Folder: filepath.Dir(kind.Report)})
			}
			run.Examples[e.Name] = append(run.Examples[e.Name], example)
		}
		run.Entries = append(run.Entries, e)
	}
	run.Totals = []page.Total{{Name: "series", Text: r.tally.Total().String()}}
	run.Warnings = terminal.WarningLines(r.tally.Results()...)
	return writeIndexPage(run, r.folder, r.screen)
}

// seedOfRun derives the seed of a run from the seed of its series. The first run uses that seed itself.
func seedOfRun(seed uint64, number int) uint64 {
	if number == 1 {
		return seed
	}
	stream := uint64(number) << 32 // seedOfTry uses the low numbers
	return 1 + rand.New(rand.NewPCG(seed, stream)).Uint64N(math.MaxUint32)
}

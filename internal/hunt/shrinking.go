package hunt

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"time"

	"whitewater/internal/campaign/huntfolder"
	"whitewater/internal/campaign/shrink"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/testcmd"
	"whitewater/internal/trial"
	"whitewater/internal/trial/control"
)

// shrink reduces a failure, for as long as its time lasts. If the hunt is interrupted, the smallest plan so far takes the place of the one that was found.
func (h *Hunt) shrink(ctx context.Context, i int) error {
	f := h.failures[i] // only this goroutine changes them now
	p, first, err := h.readExample(f, f.Found)
	if err != nil {
		return err
	}
	result, shrinkErr := h.reduce(ctx, f, p, h.outcomeOf(first, f, first.Folder), h.endOfShrinking(f), nil)
	if f.Control != nil && f.Control.Outcome != runfolder.WithoutFaults && result.Plan != p && shrink.Faults(result.Plan) == 0 {
		f.Control = nil // the failure is so rare that the control run has missed it
	}
	if shrinkErr == nil {
		f.Smallest, f.Triggers = new(huntfolder.Example), h.shrunkTriggers(result)
		*f.Smallest, err = h.keep(&f, smallest, result)
	} else if result.Plan != p {
		f.Found, err = h.keep(&f, found, result)
	}
	if err == nil {
		h.mu.Lock()
		h.failures[i], err = f, h.o.Folder.SaveFailure(f)
		h.mu.Unlock()
	}
	return errors.Join(shrinkErr, err, os.RemoveAll(h.shrinkDir()))
}

func (h *Hunt) shrinkDir() string { return filepath.Join(h.o.Folder.WorkDir(), "shrink") }

// runsPerCostlyStart is how many of Options.Parallel a run takes that mostly starts. That gives it two processors.
const runsPerCostlyStart = 4

// reduce runs the shrinker, and shows its progress. The runs that have failed stay in shrinkDir.
func (h *Hunt) reduce(ctx context.Context, f huntfolder.Failure, p *plan.Plan, first shrink.Outcome, end time.Time, familiar func(shrink.Outcome) bool) (shrink.Result, error) {
	show := func(cause string, p *plan.Plan) {
		h.mu.Lock()
		defer h.mu.Unlock()
		h.progress.Shrinking, h.progress.Faults = cause, shrink.Faults(p)
	}
	show(f.Cause, p)
	defer show("", p)
	ctx, cancel := until(ctx, end, control.ErrNoTime)
	defer cancel()
	first.Named = faultsNamedBy(first.Message, first.Folder, first.Faults)
	parallel := h.o.Parallel
	if h.starts.costly() > 0 {
		parallel = max(1, parallel/runsPerCostlyStart)
	}
	result, err := shrink.Shrink(ctx, p, first, shrink.Options{
		Try: h.tryFor(f, h.shrinkDir()), Parallel: parallel, Smaller: func(p *plan.Plan) { show(f.Cause, p) },
		Services: exposedServices(h.o.Drawer.System), Familiar: familiar,
		Left: func() time.Duration { return h.leftForShrinking(end) },
		Measuring: func(begins bool) {
			h.mu.Lock()
			defer h.mu.Unlock()
			h.progress.Measuring = begins
		},
	})
	if errors.Is(err, context.Canceled) && errors.Is(context.Cause(ctx), control.ErrNoTime) {
		return result, nil
	}
	return result, err
}

// tryFor returns the function with which the shrinker runs a plan. Of a run that fails with the same cause, all but the nodes' data stays
// in the folder "work".
func (h *Hunt) tryFor(f huntfolder.Failure, work string) func(context.Context, *plan.Plan) (shrink.Outcome, error) {
	var tries atomic.Int64
	return func(ctx context.Context, p *plan.Plan) (shrink.Outcome, error) {
		try := int(tries.Add(1))
		run := runfolder.Folder{Dir: filepath.Join(work, fmt.Sprint(try))}
		progress, done := h.follow("")
		defer done()
		ran, err := h.o.Trials.Run(ctx, trial.Spec{Plan: p, Dir: run.Dir, Seed: seedOf(seedOf(h.o.Folder.Manifest.Seed, f.Run), try), Progress: progress})
		result := ran.Result
		if testcmd.IsUnfitSuite(err) { // it has passed before, so it is only flaky
			return shrink.Outcome{}, os.RemoveAll(run.Dir)
		}
		isKnownBug := func(s trial.Symptom) bool { // it may fail the same check
			return (h.o.Known.Match(s.Summary) || h.accepted.Covers(s.Sightings)) && !h.isKnown(f)
		}
		outcome := h.outcomeAmong(slices.DeleteFunc(h.failuresIn(result), isKnownBug), result, f, run.Dir)
		if err != nil || !outcome.Failed {
			return outcome, errors.Join(err, os.RemoveAll(run.Dir))
		}
		folder, err := runfolder.Open(run.Dir)
		if err != nil {
			return shrink.Outcome{}, err
		}
		return outcome, folder.DeleteData()
	}
}

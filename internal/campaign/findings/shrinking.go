package findings

import (
	"context"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"time"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/shrink"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/testcmd"
	"whitewater/internal/trial"
	"whitewater/internal/trial/control"
)

// shrink reduces a failure, for as long as its time lasts. If the hunt is interrupted, the smallest plan so far takes the place of the one that was found.
func (k *Keeper) shrink(ctx context.Context, i int) error {
	f := k.failures[i] // only this goroutine changes them now
	p, first, err := k.readExample(f, f.Found)
	if err != nil {
		return err
	}
	result, shrinkErr := k.reduce(ctx, f, p, k.outcomeOf(first, f, first.Folder), k.endOfShrinking(f), nil)
	needsNoFault := result.Plan != p && shrink.Faults(result.Plan) == 0
	if needsNoFault && f.Control != nil && f.Control.Outcome != runfolder.WithoutFaults {
		f.Control = nil // the failure is so rare that the control run has missed it
	}
	if shrinkErr == nil {
		f.Smallest, f.Triggers = new(campaignfolder.Example), k.shrunkTriggers(result)
		*f.Smallest, err = k.keep(&f, smallest, result)
	} else if result.Plan != p {
		f.Found, err = k.keep(&f, found, result)
	}
	if err == nil {
		k.campaign.Lock()
		k.failures[i], err = f, k.o.Folder.SaveFailure(f)
		k.campaign.Unlock()
	}
	return errors.Join(shrinkErr, err, os.RemoveAll(k.shrinkDir()))
}

func (k *Keeper) shrinkDir() string { return filepath.Join(k.o.Folder.WorkDir(), "shrink") }

// runsPerCostlyStart is how many of Options.Parallel a run takes that mostly starts. That gives it two processors.
const runsPerCostlyStart = 4

// reduce runs the shrinker, and shows its progress. The runs that have failed stay in shrinkDir.
func (k *Keeper) reduce(ctx context.Context, f campaignfolder.Failure, p *plan.Plan, first shrink.Outcome, end time.Time, familiar func(shrink.Outcome) bool) (shrink.Result, error) {
	show := func(cause string, p *plan.Plan) {
		k.campaign.Lock()
		defer k.campaign.Unlock()
		k.progress.Shrinking, k.progress.Faults = cause, shrink.Faults(p)
	}
	show(f.Cause, p)
	defer show("", p)
	ctx, cancel := Until(ctx, end, control.ErrNoTime)
	defer cancel()
	first.Named = FaultsNamedBy(first.Message, first.Folder, first.Faults)
	parallel := k.o.Parallel
	if k.campaign.HasCostlyStarts() {
		parallel = max(1, parallel/runsPerCostlyStart)
	}
	result, err := shrink.Shrink(ctx, p, first, shrink.Options{
		Try: k.tryFor(f, k.shrinkDir()), Parallel: parallel, Smaller: func(p *plan.Plan) { show(f.Cause, p) },
		Services: exposedServices(k.system), Familiar: familiar,
		Left: func() time.Duration { return k.leftForShrinking(end) },
		Measuring: func(begins bool) {
			k.campaign.Lock()
			defer k.campaign.Unlock()
			k.progress.Measuring = begins
		},
	})
	if errors.Is(err, context.Canceled) && errors.Is(context.Cause(ctx), control.ErrNoTime) {
		return result, nil
	}
	return result, err
}

// tryFor returns the function with which the shrinker runs a plan. Of a run that fails with the same cause, all but the nodes' data stays
// in the folder "work".
func (k *Keeper) tryFor(f campaignfolder.Failure, work string) func(context.Context, *plan.Plan) (shrink.Outcome, error) {
	var tries atomic.Int64
	return func(ctx context.Context, p *plan.Plan) (shrink.Outcome, error) {
		try := int(tries.Add(1))
		run := runfolder.Folder{Dir: filepath.Join(work, fmt.Sprint(try))}
		progress, done := k.campaign.Follow("")
		defer done()
		ran, err := k.o.Trials.Run(ctx, trial.Spec{Plan: p, Dir: run.Dir, Seed: SeedOf(SeedOf(k.o.Folder.Manifest.Seed, f.Run), try), Progress: progress})
		result := ran.Result
		if testcmd.IsUnfitSuite(err) { // it has passed before, so it is only flaky
			return shrink.Outcome{}, os.RemoveAll(run.Dir)
		}
		isKnownBug := func(s trial.Symptom) bool { // it may fail the same check
			return k.known.Has(campaignfolder.Finding{Summary: s.Summary, Sightings: s.Sightings}) && !k.isKnown(f)
		}
		outcome := k.outcomeAmong(slices.DeleteFunc(k.FailuresIn(result), isKnownBug), result, f, run.Dir)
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

// SeedOf derives the seed of a run. 32 bits are easier to copy.
func SeedOf(hunt uint64, number int) uint64 {
	return 1 + rand.New(rand.NewPCG(hunt, uint64(number))).Uint64N(math.MaxUint32)
}

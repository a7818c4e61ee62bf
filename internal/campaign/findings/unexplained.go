package findings

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"time"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/shrink"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

// After so many runs of one cause were shrunk without showing another bug, only runs with a new message are shrunk, and then none.
const mostRepeats, mostInVain = 2, 4

// unexplained is a run that has failed with an old cause, but without the faults of any scenario that was shrunk for it.
// If the hunt ends before it is shrunk, it stays a run of that cause.
type unexplained struct {
	run     campaignfolder.Run
	cause   string // of the first failure with its key
	plan    *plan.Plan
	outcome shrink.Outcome
}

// relative returns the index of a failure with a key, one of whose triggers passes a test, or -1.
func (k *Keeper) relative(key string, test func(campaignfolder.Trigger) bool) int {
	return slices.IndexFunc(k.failures, func(f campaignfolder.Failure) bool { return f.Key == key && slices.ContainsFunc(f.Triggers, test) })
}

func (k *Keeper) withCause(cause string) int {
	return slices.IndexFunc(k.failures, func(f campaignfolder.Failure) bool { return f.Cause == cause })
}

// explain counts a run with an old cause under the failure that fits it best, and keeps it if none has its faults. The caller holds the lock.
func (k *Keeper) explain(run *campaignfolder.Run, p *plan.Plan, result runfolder.Result, dir string) error {
	first, kept := k.failures[k.withCause(run.Cause)], filepath.Join(k.o.Folder.WorkDir(), "unexplained")
	outcome := k.outcomeOf(result, first, kept)
	if !first.Divisible() || !outcome.Failed {
		return nil
	}
	t, most := k.triggerOf(outcome), mostInVain
	byFaults, byMessage := k.relative(first.Key, t.Has), k.relative(first.Key, t.SoundsLike)
	if byMessage >= 0 {
		run.CountUnder(k.failures[byMessage])
		most = mostRepeats
	} else if byFaults >= 0 && !k.isKnown(k.failures[byFaults]) { // a known failure must not hide a new message
		run.CountUnder(k.failures[byFaults])
	}
	hasRoom := k.unexplained == nil && k.o.ShrinkFor > 0 && len(k.failures) < MaxCauses
	if byFaults >= 0 || first.InVain >= most || !hasRoom {
		return nil
	}
	k.unexplained = &unexplained{run: *run, cause: first.Cause, plan: p, outcome: outcome}
	return os.Rename(dir, kept)
}

// shrinkUnexplained makes the run a failure of its own, or adds its trigger to the failure that it resembles.
func (k *Keeper) shrinkUnexplained(ctx context.Context) (err error) {
	u := k.unexplained // no run is under way
	k.unexplained = nil
	defer func() { err = errors.Join(err, os.RemoveAll(u.outcome.Folder), os.RemoveAll(k.shrinkDir())) }()
	i := k.withCause(u.cause)
	if i < 0 { // see beyondInstruments
		return nil
	}
	first := &k.failures[i]
	f := campaignfolder.Failure{Cause: first.Cause, Broad: first.Broad, Key: first.Key, Summary: u.run.Summary, Run: u.run.Number, At: u.run.At}
	for _, one := range u.run.Findings {
		if !one.Known {
			f.Sightings = append(f.Sightings, one.Sightings...)
		}
	}
	end := k.allowanceOfUnexplained()
	if !time.Now().Before(end) { // a later run may get more time, so this one must not count as shrunk in vain
		return nil
	}
	isFamiliar := func(o shrink.Outcome) bool { return k.relative(f.Key, k.triggerOf(o).Resembles) >= 0 }
	result, err := k.reduce(ctx, f, u.plan, u.outcome, end, isFamiliar)
	if err != nil {
		return err
	}
	f.Triggers = k.shrunkTriggers(result)
	if f.Triggers != nil {
		same := k.relative(f.Key, f.Triggers[0].Resembles)
		if same < 0 {
			return k.setApart(f.Apart(), u, result)
		}
		k.failures[same].Triggers = append(k.failures[same].Triggers, f.Triggers...)
		err = k.o.Folder.SaveFailure(k.failures[same])
	}
	first.InVain++
	return errors.Join(err, k.o.Folder.SaveFailure(*first))
}

func (k *Keeper) setApart(f campaignfolder.Failure, u *unexplained, shrunk shrink.Result) (err error) {
	f.Found, err = k.keep(&f, found, shrink.Result{Plan: u.plan, Example: u.outcome, Failed: 1, Tried: 1})
	if err != nil {
		return err
	}
	example, err := k.keep(&f, smallest, shrunk)
	if err != nil {
		return err
	}
	f.Smallest = &example
	k.campaign.Lock()
	defer k.campaign.Unlock()
	k.failures = append(k.failures, f)
	k.o.Found(f)
	return k.o.Folder.SaveFailure(f)
}

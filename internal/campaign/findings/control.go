package findings

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"whitewater/internal/base/shell"
	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
	"whitewater/internal/trial/control"
)

func (k *Keeper) needsControl(f campaignfolder.Failure) bool {
	isWanted := !k.isKnown(f) && !k.IsProven(f) && !k.isSideFinding(f)
	return k.o.Control && f.Control == nil && isWanted
}

// control makes the control runs of a failure.
func (k *Keeper) control(ctx context.Context, i int) (err error) {
	f := k.failures[i] // only this goroutine changes them now
	k.campaign.Lock()
	k.progress.Controlling = f.Cause
	k.campaign.Unlock()
	f.Control, err = k.controlOf(ctx, f)
	k.campaign.Lock()
	defer k.campaign.Unlock()
	k.progress.Controlling = ""
	if err != nil {
		return err
	}
	k.failures[i] = f
	k.IsMoot = k.IsMoot || f.Control.Outcome == runfolder.WithoutFaults
	return k.o.Folder.SaveFailure(f)
}

func (k *Keeper) controlOf(ctx context.Context, f campaignfolder.Failure) (*runfolder.Control, error) {
	p, result, err := k.readExample(f, f.Best())
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, runfolder.ErrNoRun) {
		return &runfolder.Control{Outcome: runfolder.Undecided, Summary: "none was possible, because the failed run has been deleted"}, nil
	} else if err != nil {
		return nil, err
	}
	ctx, cancel := Until(ctx, k.allowanceOf(f), control.ErrNoTime)
	defer cancel()
	progress, done := k.campaign.Follow("")
	defer done()
	c, err := k.o.Trials.Control(ctx, trial.Failure{
		Spec:   trial.Spec{Plan: p, Dir: result.Folder, Seed: result.Seed, Progress: progress},
		Result: result, Work: filepath.Join(k.o.Folder.WorkDir(), "control"),
		Is:     func(s trial.Symptom) bool { return k.shows(s, f) },
		Report: k.ReportOn,
	})
	if err != nil {
		return nil, err
	}
	_, err = k.o.Report(result.Folder, k.o.Command+" "+shell.Quote(filepath.Join(k.o.Folder.FailureDir(f.Cause), f.Best().Scenario)))
	return c, err
}

// beyondInstruments returns the symptoms under which a run can count. A failure that showed only under the instruments must hide no other:
// neither one in the same run, nor one with the same cause in a run without them, which takes its place. The caller holds the lock.
func (k *Keeper) beyondInstruments(run *campaignfolder.Run, all []trial.Symptom) ([]trial.Symptom, error) {
	for i, f := range k.failures {
		if !f.Control.BlamesInstruments() || !slices.ContainsFunc(all, func(s trial.Symptom) bool { return s.Is(identityOf(f)) }) {
			continue
		}
		if !run.Instrumented {
			k.failures = slices.Delete(k.failures, i, i+1)
			return all, os.RemoveAll(k.o.Folder.FailureDir(f.Cause))
		}
		if rest := slices.DeleteFunc(slices.Clone(all), func(s trial.Symptom) bool { return s.Is(identityOf(f)) || f.Control.Explains(s.Subject) }); len(rest) > 0 {
			all = rest
		}
	}
	return all, nil
}

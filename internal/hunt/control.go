package hunt

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"whitewater/internal/base/shell"
	"whitewater/internal/campaign/huntfolder"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
	"whitewater/internal/trial/control"
)

func (h *Hunt) needsControl(f huntfolder.Failure) bool {
	return h.o.Control && f.Control == nil && !h.isKnown(f) && !h.needsNoControl(f) && !h.isSideFinding(f)
}

// control makes the control runs of a failure.
func (h *Hunt) control(ctx context.Context, i int) (err error) {
	f := h.failures[i] // only this goroutine changes them now
	h.mu.Lock()
	h.progress.Controlling = f.Cause
	h.mu.Unlock()
	f.Control, err = h.controlOf(ctx, f)
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.progress.Controlling = ""; err != nil {
		return err
	}
	h.failures[i] = f
	if h.list != nil && f.Control.Outcome == runfolder.WithoutFaults {
		h.list.isMoot = true
	}
	return h.o.Folder.SaveFailure(f)
}

func (h *Hunt) controlOf(ctx context.Context, f huntfolder.Failure) (*runfolder.Control, error) {
	p, result, err := h.readExample(f, f.Best())
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, runfolder.ErrNoRun) {
		return &runfolder.Control{Outcome: runfolder.Undecided, Summary: "none was possible, because the failed run has been deleted"}, nil
	} else if err != nil {
		return nil, err
	}
	report := func(dir, scenario string) error {
		_, err := h.o.Report(dir, h.o.Command+" "+shell.Quote(scenario))
		return err
	}
	ctx, cancel := until(ctx, h.allowanceOf(f), control.ErrNoTime)
	defer cancel()
	progress, done := h.follow("")
	defer done()
	c, err := h.o.Trials.Control(ctx, trial.Failure{
		Spec:   trial.Spec{Plan: p, Dir: result.Folder, Seed: result.Seed, Progress: progress},
		Result: result, Work: filepath.Join(h.o.Folder.WorkDir(), "control"),
		Is:     func(s trial.Symptom) bool { return h.shows(s, f) },
		Report: func(dir string) error { return report(dir, filepath.Join(dir, runfolder.ScenarioFile)) },
	})
	if err != nil {
		return nil, err
	}
	return c, report(result.Folder, filepath.Join(h.o.Folder.FailureDir(f.Cause), f.Best().Scenario))
}

// beyondInstruments returns the symptoms under which a run can count. A failure that showed only under the instruments must hide no other:
// neither one in the same run, nor one with the same cause in a run without them, which takes its place. The caller holds mu.
func (h *Hunt) beyondInstruments(run *huntfolder.Run, all []trial.Symptom) ([]trial.Symptom, error) {
	for i, f := range h.failures {
		if !f.Control.BlamesInstruments() || !slices.ContainsFunc(all, func(s trial.Symptom) bool { return s.Is(identityOf(f)) }) {
			continue
		}
		if !run.Instrumented {
			h.failures = slices.Delete(h.failures, i, i+1)
			return all, os.RemoveAll(h.o.Folder.FailureDir(f.Cause))
		}
		if rest := slices.DeleteFunc(slices.Clone(all), func(s trial.Symptom) bool { return s.Is(identityOf(f)) || f.Control.Explains(s.Subject) }); len(rest) > 0 {
			all = rest
		}
	}
	return all, nil
}

package hunt

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"whitewater/internal/base/shell"
	"whitewater/internal/check"
	"whitewater/internal/hunt/control"
	"whitewater/internal/hunt/huntfolder"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

// uncontrolled returns the index of a failure that waits for its control runs, or -1.
func (h *Hunt) uncontrolled() int {
	h.mu.Lock()
	defer h.mu.Unlock()
	return slices.IndexFunc(h.failures, func(f huntfolder.Failure) bool { return h.o.Control && f.Control == nil && !h.o.Known.Lists(f) })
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
	c, err := control.Failure{
		System: h.o.Drawer.System, Plan: p, Result: result, Dir: result.Folder, Work: filepath.Join(h.o.Folder.WorkDir(), "control"),
		Is: func(one check.Finding) bool {
			return h.outcomeOf(runfolder.Result{Findings: []check.Finding{one}}, f, "").Failed
		},
		Run: func(ctx context.Context, p *plan.Plan, dir string) (runfolder.Result, error) {
			return h.o.Run(ctx, p, result.Seed, dir)
		},
		Report: func(dir string) error { return report(dir, filepath.Join(dir, runfolder.ScenarioFile)) },
	}.Control(ctx)
	if err != nil {
		return nil, err
	}
	return c, report(result.Folder, filepath.Join(h.o.Folder.FailureDir(f.Cause), f.Best().Scenario))
}

// beyondInstruments returns the symptoms under which a run can count. A failure that showed only under the instruments must hide no other:
// neither one in the same run, nor one with the same cause in a run without them, which takes its place. The caller holds mu.
func (h *Hunt) beyondInstruments(run *huntfolder.Run, all []symptom) ([]symptom, error) {
	for i, f := range h.failures {
		if !f.Control.BlamesInstruments() || !slices.ContainsFunc(all, func(s symptom) bool { return s.is(f) }) {
			continue
		}
		if !run.Instrumented {
			h.failures = slices.Delete(h.failures, i, i+1)
			return all, os.RemoveAll(h.o.Folder.FailureDir(f.Cause))
		}
		if rest := slices.DeleteFunc(slices.Clone(all), func(s symptom) bool { return s.is(f) || f.Control.Explains(s.subject) }); len(rest) > 0 {
			all = rest
		}
	}
	return all, nil
}

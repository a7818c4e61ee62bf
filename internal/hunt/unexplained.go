package hunt

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"time"

	"whitewater/internal/campaign/huntfolder"
	"whitewater/internal/campaign/shrink"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

// After so many runs of one cause were shrunk without showing another bug, only runs with a new message are shrunk, and then none.
const mostRepeats, mostInVain = 2, 4

// unexplained is a run that has failed with an old cause, but without the faults of any scenario that was shrunk for it.
// If the hunt ends before it is shrunk, it stays a run of that cause.
type unexplained struct {
	run     huntfolder.Run
	cause   string // of the first failure with its key
	plan    *plan.Plan
	outcome shrink.Outcome
}

// relative returns the index of a failure with a key, one of whose triggers passes a test, or -1.
func (h *Hunt) relative(key string, test func(huntfolder.Trigger) bool) int {
	return slices.IndexFunc(h.failures, func(f huntfolder.Failure) bool { return f.Key == key && slices.ContainsFunc(f.Triggers, test) })
}

func (h *Hunt) withCause(cause string) int {
	return slices.IndexFunc(h.failures, func(f huntfolder.Failure) bool { return f.Cause == cause })
}

// explain counts a run with an old cause under the failure that fits it best, and keeps it if none has its faults. The caller holds mu.
func (h *Hunt) explain(run *huntfolder.Run, p *plan.Plan, result runfolder.Result, dir string) error {
	first, kept := h.failures[h.withCause(run.Cause)], filepath.Join(h.o.Folder.WorkDir(), "unexplained")
	outcome := h.outcomeOf(result, first, kept)
	if !first.Divisible() || !outcome.Failed {
		return nil
	}
	t, most := h.triggerOf(outcome), mostInVain
	byFaults, byMessage := h.relative(first.Key, t.Has), h.relative(first.Key, t.SoundsLike)
	if byMessage >= 0 {
		run.CountUnder(h.failures[byMessage])
		most = mostRepeats
	} else if byFaults >= 0 && !h.isKnown(h.failures[byFaults]) { // a known failure must not hide a new message
		run.CountUnder(h.failures[byFaults])
	}
	if byFaults >= 0 || first.InVain >= most || h.unexplained != nil || h.o.ShrinkFor == 0 || len(h.failures) >= MaxCauses {
		return nil
	}
	h.unexplained = &unexplained{run: *run, cause: first.Cause, plan: p, outcome: outcome}
	return os.Rename(dir, kept)
}

func (h *Hunt) hasUnexplained() bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.unexplained != nil && !h.hasNamedFirst()
}

// shrinkUnexplained makes the run a failure of its own, or adds its trigger to the failure that it resembles.
func (h *Hunt) shrinkUnexplained(ctx context.Context) (err error) {
	u := h.unexplained // no run is under way
	h.unexplained = nil
	defer func() { err = errors.Join(err, os.RemoveAll(u.outcome.Folder), os.RemoveAll(h.shrinkDir())) }()
	i := h.withCause(u.cause)
	if i < 0 { // see beyondInstruments
		return nil
	}
	first := &h.failures[i]
	f := huntfolder.Failure{Cause: first.Cause, Broad: first.Broad, Key: first.Key, Summary: u.run.Summary, Run: u.run.Number, At: u.run.At}
	for _, one := range u.run.Findings {
		if !one.Known {
			f.Sightings = append(f.Sightings, one.Sightings...)
		}
	}
	end := h.allowanceOfUnexplained()
	if !time.Now().Before(end) { // a later run may get more time, so this one must not count as shrunk in vain
		return nil
	}
	isFamiliar := func(o shrink.Outcome) bool { return h.relative(f.Key, h.triggerOf(o).Resembles) >= 0 }
	result, err := h.reduce(ctx, f, u.plan, u.outcome, end, isFamiliar)
	if err != nil {
		return err
	}
	if f.Triggers = h.shrunkTriggers(result); f.Triggers != nil {
		same := h.relative(f.Key, f.Triggers[0].Resembles)
		if same < 0 {
			return h.setApart(f.Apart(), u, result)
		}
		h.failures[same].Triggers = append(h.failures[same].Triggers, f.Triggers...)
		err = h.o.Folder.SaveFailure(h.failures[same])
	}
	first.InVain++
	return errors.Join(err, h.o.Folder.SaveFailure(*first))
}

func (h *Hunt) setApart(f huntfolder.Failure, u *unexplained, shrunk shrink.Result) (err error) {
	if f.Found, err = h.keep(&f, found, shrink.Result{Plan: u.plan, Example: u.outcome, Failed: 1, Tried: 1}); err != nil {
		return err
	}
	example, err := h.keep(&f, smallest, shrunk)
	if err != nil {
		return err
	}
	f.Smallest = &example
	h.mu.Lock()
	defer h.mu.Unlock()
	h.failures = append(h.failures, f)
	h.o.Found(f)
	return h.o.Folder.SaveFailure(f)
}

package hunt

import (
	"context"
	"errors"
	"slices"

	"whitewater/internal/campaign/huntfolder"
	"whitewater/internal/campaign/shrink"
	"whitewater/internal/check"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
)

// failureOf returns the record under which the hunt lists a doubt. Its cause differs from that of the same finding without an excuse.
func failureOf(d trial.Doubt) huntfolder.Failure {
	return huntfolder.Failure{Cause: d.Cause + " (in doubt: " + d.Excuse + ")", Broad: d.Broad, Former: d.Cause, Summary: d.Summary, Excuse: d.Excuse, Sightings: d.Sightings}
}

var errNoTimeToRepeat = errors.New("the time for repeats is over")

// settle makes the follow-ups that a run of the search needs. They may go on after Options.For, because the last run may be the one in doubt.
func (c *course) settle(ctx context.Context, ran trial.Case) (trial.Case, error) {
	h := c.hunt
	if runfolder.KindOfUnknown(ran.Result) == runfolder.InDoubt {
		h.countInDoubt(+1)
		defer h.countInDoubt(-1)
	}
	ctx, cancel := until(ctx, h.endOfRepeats(), errNoTimeToRepeat)
	defer cancel()
	defer func() { c.isOutOfTime = errors.Is(context.Cause(ctx), errNoTimeToRepeat) }()
	return h.o.Trials.Settle(ctx, ran, trial.Terms{
		LastRoundFirst: true,
		Spares: func(d trial.Doubt) bool {
			h.mu.Lock()
			defer h.mu.Unlock()
			d.Symptom = d.After(h.system, ran.Result.Faults)
			return h.lists(d) || h.isKnown(failureOf(d))
		},
		HasTime: func() bool {
			h.mu.Lock()
			defer h.mu.Unlock()
			return !h.closing()
		},
	})
}

func (h *Hunt) countInDoubt(change int) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.progress.InDoubt += change
}

// lists reports whether a doubt has recurred for an earlier run. The caller holds mu.
func (h *Hunt) lists(d trial.Doubt) bool { return slices.Contains(h.doubted, failureOf(d).Cause) }

// recurrenceOf counts a doubt that the hunt lists as one that has recurred, unless the host is blamed for it. The caller holds mu.
func (h *Hunt) recurrenceOf(d trial.Doubt) runfolder.Recurrence {
	if h.lists(d) && !judge.BlamesHost(d.Excuse) {
		return runfolder.Recurs
	}
	return d.Outcome()
}

// noteDoubts records the doubts of a run. It keeps the run's folder for the first that recurs and is new, and reports whether it has.
// The caller holds mu.
func (c *course) noteDoubts(doubts []trial.Doubt, faults []check.Fault, p *plan.Plan, dir string) (kept bool, err error) {
	h, run := c.hunt, c.run
	for _, d := range doubts {
		d.Symptom = d.After(h.system, faults)
		f := failureOf(d)
		run.Doubts = append(run.Doubts, huntfolder.Doubt{
			Finding: huntfolder.Finding{Check: d.Check, Cause: f.Cause, Broad: f.Broad, Former: f.Former, Summary: f.Summary, Known: h.isKnown(f), Sightings: f.Sightings},
			Excuse:  d.Excuse, OfHost: judge.BlamesHost(d.Excuse), Outcome: h.recurrenceOf(d),
			OutOfTime: h.recurrenceOf(d) == runfolder.NotRepeated && (c.isOutOfTime || d.Recurred > 0),
		})
		if kept || d.Outcome() != runfolder.Recurs || h.lists(d) || len(h.doubted) >= MaxCauses {
			continue
		}
		f.Run, f.At = run.Number, run.At
		example := shrink.Outcome{Folder: dir, Took: seconds(run.Seconds)}
		f.Found, err = h.keep(&f, found, shrink.Result{Plan: p, Example: example, Failed: 1 + d.Recurred, Tried: 1 + d.Repeats})
		if err != nil {
			return false, err
		}
		f.Story = "" // the story of an unknown run may be about another finding
		if err := h.o.Folder.SaveFailure(f); err != nil {
			return false, err
		}
		kept = true
		h.doubted = append(h.doubted, f.Cause)
		h.o.Found(f)
	}
	return kept, nil
}

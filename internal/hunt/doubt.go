package hunt

import (
	"context"
	"errors"
	"os"
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/hunt/huntfolder"
	"whitewater/internal/hunt/shrink"
	"whitewater/internal/judge"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

const (
	// A finding in doubt must recur in one of so many repeats of its plan. Many bugs depend on timing, so one repeat is too few.
	repeatsOfDoubt = 2
	// A finding that the host's trouble excuses must recur in each of so many repeats. On a busy host, it often recurs once by chance.
	repeatsOfHostDoubt = 3
)

// doubt is a failure that an excuse has made unknown, and what the repeats of its plan have shown.
type doubt struct {
	symptom
	excuse            string
	repeats, recurred int
	listed            bool // the hunt has it already, so it needs no repeats
}

// doubtsOf lists the doubts of a run, each cause once. A run that has failed has none, because they often follow from its failure.
func doubtsOf(result runfolder.Result) (all []doubt) {
	if result.Verdict != check.Unknown {
		return nil
	}
	for _, f := range result.Findings {
		if !runfolder.IsDoubt(f) {
			continue
		}
		d := doubt{symptom: symptomOf(f), excuse: f.Excuse}
		if !slices.ContainsFunc(all, d.isSame) {
			all = append(all, d)
		}
	}
	return all
}

// isSame ignores the excuses: a finding gets the first that applies, and that may differ between runs.
func (d doubt) isSame(other doubt) bool { return d.key == other.key }

// outcome says what is known about a doubt so far.
func (d doubt) outcome() huntfolder.Recurrence {
	ofHost := judge.BlamesHost(d.excuse)
	switch {
	case ofHost && d.recurred < d.repeats:
		return huntfolder.Noise
	case ofHost && d.recurred == repeatsOfHostDoubt:
		return huntfolder.Recurs
	case ofHost:
		return huntfolder.NotRepeated
	case d.listed || d.recurred > 0:
		return huntfolder.Recurs
	case d.repeats == repeatsOfDoubt:
		return huntfolder.Noise
	}
	return huntfolder.NotRepeated
}

// failure returns the record under which the hunt lists a doubt. Its cause differs from that of the same finding without an excuse.
func (d doubt) failure() huntfolder.Failure {
	return huntfolder.Failure{Cause: d.cause + " (in doubt: " + d.excuse + ")", Broad: d.broad, Former: d.cause, Summary: d.summary, Excuse: d.excuse}
}

func (h *Hunt) needsRepeat(d doubt) bool {
	return d.outcome() == huntfolder.NotRepeated && !d.listed && !h.o.Known.Lists(d.failure())
}

// resolve repeats the plan of a run until each of its doubts has recurred or has turned out to be noise. If a repeat fails, it takes the
// place of the run, also in the folder "dir". It returns the run's result and its doubts.
// The first repeat has only the last round. If that is enough, it takes the place of the plan.
func (h *Hunt) resolve(ctx context.Context, p *plan.Plan, seed uint64, dir string, result runfolder.Result) (_ runfolder.Result, _ []doubt, err error) {
	doubts := doubtsOf(result)
	h.mu.Lock()
	if h.progress.Runs == h.unserved { // a system that does not start ends the hunt with ErrNoService, so repeats would only delay that
		doubts = slices.DeleteFunc(doubts, func(d doubt) bool { return d.check == plan.FindStart })
	}
	for i, d := range doubts {
		doubts[i].listed = slices.Contains(h.doubted, d.failure().Cause)
	}
	h.mu.Unlock()
	whole := p
	if judge.IsUnconfirmed(result) { // with the stride, its finding would recur, although the scenario that the hunt lists has none
		whole = plan.WithExactSkips(p)
	}
	last := len(plan.Rounds(whole)) - 1
	tried := plan.OnlyRounds(whole, last, last)
	again := dir + "-again"
	defer func() { err = errors.Join(err, os.RemoveAll(again)) }()
	for ; slices.ContainsFunc(doubts, h.needsRepeat) && h.hasTimeToRepeat(ctx); tried = whole {
		if err := os.RemoveAll(again); err != nil {
			return result, nil, err
		}
		h.countInDoubt(+1)
		repeat, err := h.o.Run(ctx, tried, seed, again)
		h.countInDoubt(-1)
		switch {
		case ctx.Err() != nil || repeat.Interrupted:
			return result, doubts, nil
		case err != nil:
			return result, nil, err
		case repeat.Verdict == check.Fail:
			*p = *tried
			return repeat, nil, errors.Join(os.RemoveAll(dir), os.Rename(again, dir))
		}
		recurs := func(d doubt) bool { return slices.ContainsFunc(doubtsOf(repeat), d.isSame) }
		isMissed := func(d doubt) bool { return h.needsRepeat(d) && !recurs(d) }
		if tried != whole && slices.ContainsFunc(doubts, isMissed) { // that doubt may need the earlier rounds
			continue
		}
		if tried != whole {
			whole = tried
			*p = *tried
		}
		for i, d := range doubts {
			if !h.needsRepeat(d) {
				continue
			}
			doubts[i].repeats++
			if recurs(d) {
				doubts[i].recurred++
			}
		}
	}
	return result, doubts, nil
}

func (h *Hunt) countInDoubt(change int) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.progress.InDoubt += change
}

// hasTimeToRepeat allows repeats after Options.For, because the last run of a search may be the one in doubt.
func (h *Hunt) hasTimeToRepeat(ctx context.Context) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return ctx.Err() == nil && !h.closing()
}

// noteDoubts records the doubts of a run. It keeps the run's folder for the first that recurs and is new, and reports whether it has.
// The caller holds mu.
func (h *Hunt) noteDoubts(run *huntfolder.Run, doubts []doubt, p *plan.Plan, dir string) (kept bool, err error) {
	for _, d := range doubts {
		f := d.failure()
		run.Doubts = append(run.Doubts, huntfolder.Doubt{
			Finding: huntfolder.Finding{Check: d.check, Cause: f.Cause, Broad: f.Broad, Former: f.Former, Summary: f.Summary, Known: h.o.Known.Lists(f)},
			Excuse:  d.excuse, OfHost: judge.BlamesHost(d.excuse), Outcome: d.outcome(),
		})
		if kept || d.outcome() != huntfolder.Recurs || slices.Contains(h.doubted, f.Cause) || len(h.doubted) >= MaxCauses {
			continue
		}
		f.Run, f.At = run.Number, run.At
		example := shrink.Outcome{Folder: dir, Took: seconds(run.Seconds)}
		f.Found, err = h.keep(&f, found, shrink.Result{Plan: p, Example: example, Failed: 1 + d.recurred, Tried: 1 + d.repeats})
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

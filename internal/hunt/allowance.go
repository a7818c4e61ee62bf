package hunt

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"whitewater/internal/campaign/huntfolder"
)

// An allowance is the time for all that follows one finding: the wait for the other runs, the search for the fault that is to blame,
// the control runs, the shrinking and the counting. It lasts for Options.ShrinkFor. If that is 0, nothing is shrunk, and the rest has no limit.

// errFinding is the cause with which a run is cancelled so that another run's finding gets most of its allowance.
var errFinding = errors.New("the finding of another run ended the run before its verdict")

// errNoTimeToNarrow is the cause with which a run is cancelled that tries a part of a failed round.
var errNoTimeToNarrow = errors.New("the time to find the fault of a failed round is over")

// until returns a context that is cancelled with a cause at a time; never, if that is zero. It has no deadline, which a run could take for a
// timeout of the system.
func until(ctx context.Context, end time.Time, cause error) (context.Context, context.CancelFunc) {
	if end.IsZero() {
		return context.WithCancel(ctx)
	}
	ctx, cancel := context.WithCancelCause(ctx)
	timer := time.AfterFunc(time.Until(end), func() { cancel(cause) })
	return ctx, func() {
		timer.Stop()
		cancel(nil)
	}
}

// beginAllowance notes that a finding makes the search pause, unless another does already. It returns how long the other runs may go on;
// ok is false if that has no new limit. The caller holds mu.
func (h *Hunt) beginAllowance() (grace time.Duration, ok bool) {
	if h.o.ShrinkFor == 0 || !h.foundAt.IsZero() {
		return 0, false
	}
	h.foundAt = time.Now()
	return h.o.ShrinkFor / 3, true
}

// allowanceOfUnexplained returns when the allowance of a run with an old cause ends.
func (h *Hunt) allowanceOfUnexplained() time.Time {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.allowedUntil = cmp.Or(h.foundAt, time.Now()).Add(h.o.ShrinkFor)
	return h.allowedUntil
}

// allowanceOf returns until when the hunt may work on a failure; zero: without a limit. The allowances of failures that wait together
// overlap, so these get equal shares.
func (h *Hunt) allowanceOf(f huntfolder.Failure) time.Time {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.o.ShrinkFor == 0 || h.allowed == f.Cause {
		return h.allowedUntil
	}
	now := time.Now()
	own := cmp.Or(h.printedAt[f.Cause], now).Add(h.o.ShrinkFor) // that of an earlier call begins again
	last, waiting := own, 1
	for _, other := range h.failures {
		printed, isNew := h.printedAt[other.Cause]
		if isNew && other.Cause != f.Cause && (h.needsControl(other) || h.needsShrinking(other)) {
			last = printed.Add(h.o.ShrinkFor) // they are in the order in which they were found
			waiting++
		}
	}
	if h.unexplained != nil { // it waits too
		waiting++
	}
	h.allowed = f.Cause
	h.allowedUntil = now.Add(min(own.Sub(now), last.Sub(now)/time.Duration(waiting)))
	return h.allowedUntil
}

// forgetAllowance gives the next finding its whole time, even if it has the cause of the last: see beyondInstruments. The caller holds mu.
func (h *Hunt) forgetAllowance() {
	h.allowed = ""
	h.foundAt = time.Time{}
}

// endOfShrinking leaves a third of the allowance to control runs that are still to come.
func (h *Hunt) endOfShrinking(f huntfolder.Failure) time.Time {
	end := h.allowanceOf(f)
	if h.needsControl(f) {
		return end.Add(-time.Until(end) / 3)
	}
	return end
}

// leftForShrinking returns the time with which the shrinker plans. Before Options.Stop, it leaves some for counting how often the failure shows.
func (h *Hunt) leftForShrinking(end time.Time) time.Duration {
	if h.o.Stop.IsZero() {
		return time.Until(end)
	}
	return min(time.Until(end), time.Until(h.o.Stop)*2/3)
}

// endOfRepeats returns until when a run that is now in doubt may be repeated: for one allowance after the search; zero: without a limit.
func (h *Hunt) endOfRepeats() time.Time {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.o.ShrinkFor == 0 {
		return time.Time{}
	}
	return time.Now().Add(max(0, h.o.For-h.elapsed()) + h.o.ShrinkFor)
}

// endOfOvertime returns when the last run of the search should have ended. The caller holds mu.
func (h *Hunt) endOfOvertime() time.Time {
	return time.Now().Add(h.o.For - h.elapsed()).Add(overtime)
}

// endOfHalving returns when a run is cancelled that tries a half of a round which has failed at some time; zero: never. That round counts
// without it. The caller holds mu.
func (h *Hunt) endOfHalving(since time.Time) time.Time {
	if h.o.ShrinkFor == 0 || since.IsZero() {
		return time.Time{}
	}
	return slices.MaxFunc([]time.Time{h.endOfOvertime(), since.Add(h.o.ShrinkFor)}, time.Time.Compare)
}

package hunt

import (
	"context"
	"errors"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/hunt/huntfolder"
	"whitewater/internal/runfolder"
)

// errStop is the cause with which runs are cancelled at Options.Stop.
var errStop = errors.New("the deadline ended the run before its verdict")

// untilStop returns a context that is cancelled at Options.Stop. It has no deadline, which a run could take for a timeout of the system.
func (h *Hunt) untilStop(ctx context.Context) (context.Context, context.CancelFunc) {
	if h.o.Stop.IsZero() {
		return context.WithCancel(ctx)
	}
	ctx, cancel := context.WithCancelCause(ctx)
	timer := time.AfterFunc(time.Until(h.o.Stop), func() { cancel(errStop) })
	return ctx, func() {
		timer.Stop()
		cancel(nil)
	}
}

// closing reports whether a run or a round that begins now might not end before Options.Stop. One long run cannot take more than a third of the
// time from the search. The caller holds mu.
func (h *Hunt) closing() bool {
	needed := min(max(h.longest, 2*h.longestRound), h.o.Stop.Sub(h.began)/3)
	return !h.o.Stop.IsZero() && time.Until(h.o.Stop) <= max(0, needed)
}

// shrinkFor returns the time for shrinking a failure now. Before Options.Stop, it leaves a part for the runs that count how often it fails.
func (h *Hunt) shrinkFor() time.Duration {
	if h.o.Stop.IsZero() {
		return h.o.ShrinkFor
	}
	return min(h.o.ShrinkFor, time.Until(h.o.Stop)*2/3)
}

// noteStopped records a run that was cancelled at Options.Stop as unknown. To drop it would favour a pass, because runs in which the
// system hangs take longest.
func (h *Hunt) noteStopped(run huntfolder.Run, result runfolder.Result) error {
	describe(&run, result)
	run.Verdict, run.Check, run.Summary = check.Unknown, "deadline", errStop.Error()
	run.Unknown = runfolder.NotTested
	h.mu.Lock()
	defer h.mu.Unlock()
	run.At = h.elapsed().Seconds()
	h.count(run)
	return h.o.Folder.Add(run)
}

// end says how a search has ended that nobody has interrupted.
func (h *Hunt) end() huntfolder.End {
	h.mu.Lock()
	defer h.mu.Unlock()
	switch searched := h.elapsed(); {
	case searched >= h.o.For:
		return huntfolder.Finished
	case h.endsWithFailure(): // if the user lists it as known, most of the search is still to do
		return huntfolder.Unfinished
	case searched >= h.o.Least:
		return huntfolder.Shortened
	}
	return huntfolder.CutShort
}

package hunt

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"time"

	"whitewater/internal/base/shell"
	"whitewater/internal/campaign/huntfolder"
	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

// errStop is the cause with which runs are cancelled at Options.Stop.
var errStop = errors.New("the deadline ended the run before its verdict")

// closing reports whether a run or a round that begins now might not end before Options.Stop. One long run cannot take more than a third of the
// time from the search. The caller holds mu.
func (h *Hunt) closing() bool {
	needed := min(max(h.longest, 2*h.longestRound), h.o.Stop.Sub(h.began)/3)
	return !h.o.Stop.IsZero() && time.Until(h.o.Stop) <= max(0, needed)
}

// overtime is by how much a last run or round may outlast Options.For. Without it, a short hunt would lose up to half of its time.
const overtime = 30 * time.Second

// hasTimeForRun reports whether a run that begins now could get a verdict in time, going by the quickest so far. The caller holds mu.
func (h *Hunt) hasTimeForRun() bool {
	return h.elapsed() < h.o.For && h.elapsed()+h.quickest < h.o.For+overtime
}

// whyStopped returns why the hunt itself has cancelled a run; nil if it has not.
func whyStopped(ctx context.Context) error {
	if cause := context.Cause(ctx); errors.Is(cause, errStop) || errors.Is(cause, errFinding) || errors.Is(cause, errNoTimeToNarrow) {
		return cause
	}
	return nil
}

// noteStopped records a run that the hunt has cancelled as unknown, and keeps its folder. To drop it would favour a pass, because runs in
// which the system hangs take longest.
func (h *Hunt) noteStopped(run huntfolder.Run, result runfolder.Result, dir string, why error) error {
	describe(&run, result)
	run.Verdict, run.Check, run.Summary = check.Unknown, "deadline", why.Error()
	run.Unknown = runfolder.NotTested
	name := fmt.Sprint("deadline-", run.Number)
	if h.keepStopped(h.o.Folder.UnknownDir(name), dir) == nil { // it may have been cancelled before it had written anything
		run.Summary += ": " + filepath.Join("unknown", name, runfolder.ReportFile)
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	run.At = h.elapsed().Seconds()
	h.count(run)
	return h.o.Folder.Add(run)
}

func (h *Hunt) keepStopped(kept, dir string) error {
	if err := keepAs(kept, dir); err != nil {
		return err
	}
	_, err := h.o.Report(kept, h.o.Command+" "+shell.Quote(filepath.Join(kept, runfolder.ScenarioFile)))
	return err
}

// end says how a search has ended that nobody has interrupted.
func (h *Hunt) end() huntfolder.End {
	h.mu.Lock()
	defer h.mu.Unlock()
	switch searched := h.elapsed(); {
	case searched >= h.o.For, h.o.OnlyList && h.list.isOver():
		return huntfolder.Finished
	case !h.hasTimeForRun() && !h.endsWithFailure():
		return huntfolder.Finished
	case h.endsWithFailure(): // if the user lists it as known, most of the search is still to do
		return huntfolder.Unfinished
	case searched >= h.o.Least:
		return huntfolder.Shortened
	}
	return huntfolder.CutShort
}

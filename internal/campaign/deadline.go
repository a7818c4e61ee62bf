package campaign

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"time"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

// The causes with which runs are cancelled: at Options.Stop, and so that another run's finding gets most of its allowance.
var (
	ErrStop    = errors.New("the deadline ended the run before its verdict")
	errFinding = errors.New("the finding of another run ended the run before its verdict")
)

// Elapsed returns the time of search so far. The caller holds the lock.
func (c *Campaign) Elapsed() time.Duration {
	if c.since.IsZero() {
		return c.searched
	}
	return c.searched + time.Since(c.since)
}

// IsClosing reports whether a run or a round that begins now might not end before Options.Stop. One long run cannot take more than a third of the
// time from the search. The caller holds the lock.
func (c *Campaign) IsClosing() bool {
	needed := min(max(c.longest, 2*c.longestRound), c.Stop.Sub(c.Began)/3)
	return !c.Stop.IsZero() && time.Until(c.Stop) <= max(0, needed)
}

// Overtime is by how much a last run or round may outlast Options.For. Without it, a short hunt would lose up to half of its time.
const Overtime = 30 * time.Second

// HasTimeForRun reports whether a run that begins now could get a verdict in time, going by the quickest so far. The caller holds the lock.
func (c *Campaign) HasTimeForRun() bool {
	return c.Elapsed() < c.For && c.Elapsed()+c.quickest < c.For+Overtime
}

// WhyStopped returns why the campaign itself has cancelled a run; nil if it has not.
func WhyStopped(ctx context.Context) error {
	if cause := context.Cause(ctx); errors.Is(cause, ErrStop) || errors.Is(cause, errFinding) {
		return cause
	}
	return nil
}

// NoteStopped records a run that the campaign has cancelled as unknown, and keeps its folder. To drop it would favour a pass, because runs in
// which the system hangs take longest.
func (r *LiveRun) NoteStopped(result runfolder.Result, why error) error {
	c, run := r.campaign, r.Run
	describe(&run, result)
	run.Verdict, run.Check, run.Summary = check.Unknown, "deadline", why.Error()
	run.Unknown = runfolder.NotTested
	name := fmt.Sprint("deadline-", run.Number)
	kept := c.Folder.UnknownDir(name)
	if keepAs(kept, r.Dir) == nil && c.Findings.ReportOn(kept) == nil { // it may have been cancelled before it had written anything
		run.Summary += ": " + filepath.Join("unknown", name, runfolder.ReportFile)
	}
	c.Lock()
	defer c.Unlock()
	run.At = c.Elapsed().Seconds()
	c.count(run)
	return c.Folder.Add(run)
}

// end says how a search has ended that nobody has interrupted.
func (c *Campaign) end() campaignfolder.End {
	c.Lock()
	defer c.Unlock()
	switch searched := c.Elapsed(); {
	case searched >= c.For, c.work.IsOver():
		return campaignfolder.Finished
	case !c.HasTimeForRun() && !c.Findings.HasFirst():
		return campaignfolder.Finished
	case c.Findings.HasFirst(): // if the user lists it as known, most of the search is still to do
		return campaignfolder.Unfinished
	case searched >= c.Least:
		return campaignfolder.Shortened
	}
	return campaignfolder.CutShort
}

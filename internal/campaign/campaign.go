package campaign

import (
	"context"
	"errors"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/findings"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/campaign/repertoire"
)

// Options of a campaign. It plans to be over by Stop.
type Options struct {
	findings.Options
	Repertoire repertoire.Repertoire

	For   time.Duration // of search, including that of earlier calls; no run begins that would outlast it by much
	Least time.Duration // of search that a pass needs if Stop ends the search

	// Idle returns when the machine has room for one more run than are under way; nil: Parallel is the limit. See package capacity.
	Idle func(context.Context) error
	// Busy returns for how long all processors of the machine have worked so far. It may be nil.
	Busy func() time.Duration
	// NotStarted is called with the whole cause if the first run does not start. It may be nil.
	NotStarted func(cause string)
}

// Work says which runs a campaign makes. The caller of each method but Run holds the campaign's lock.
type Work interface {
	IsOver() bool
	HasRun() bool        // a new run could do something now
	HasSuspect() bool    // that run would confirm a failure, or search for its fault
	NeedsOvertime() bool // runs may begin although the time is over
	// Run makes one run, if there is still something to do.
	Run(context.Context, *LiveRun) error
	// Close records what is left, which can add a failure. No run is under way. It may be called again.
	Close() error
}

// Campaign is the runs of one call.
type Campaign struct {
	Options
	ListProgress func() listed.Progress // is called under the lock; nil: there is no list
	HasRounds    bool
	Began        time.Time
	InDoubt      atomic.Int32 // the runs whose plan is being repeated
	starts       starts

	sync.Mutex // guards Repertoire, all below, the works, and the writes to the folder
	Findings   *findings.Keeper
	Knowledge  *Knowledge

	work           Work
	progress       Progress
	searched       time.Duration // before the present turn
	since          time.Time     // when the present turn of the search began; zero during the shrinking
	longest        time.Duration // of its runs, with their judging; of one with rounds, only its start and one round
	longestRound   time.Duration
	quickest       time.Duration // likewise, of the runs that have passed or failed; 0: there is none
	triedBefore    int           // see Progress.Tried; before this call
	searchedBefore time.Duration // likewise
	number         int           // of the last run that has begun
	unserved       int           // runs that ended at the start
	activities     []*Activity
}

// New prepares a campaign, which continues after the runs that its folder has.
func New(o Options) (*Campaign, error) {
	m := o.Folder.Manifest
	c := &Campaign{Options: o, HasRounds: o.Repertoire.HasRounds(), Began: time.Now(), number: m.Shard - m.Shards, Knowledge: newKnowledge()}
	c.starts = starts{busy: o.Busy, isUrgent: c.hasSuspect, lookPause: 500 * time.Millisecond}
	runs, err := o.Folder.Runs()
	if err != nil {
		return nil, err
	}
	for _, r := range runs {
		c.number = max(c.number, r.Number)
		if m.Vouches(r) {
			c.searched = max(c.searched, findings.Seconds(r.At))
			c.count(r)
		}
		c.Knowledge.recall(r)
	}
	taken, err := o.Folder.ListedRuns()
	if err != nil {
		return nil, err
	}
	c.number = slices.Max(append(taken, c.number))
	c.searchedBefore = c.searched
	c.triedBefore = c.Knowledge.requests.tried()
	c.Findings, err = findings.Open(o.Options, o.Repertoire.System, c)
	return c, err
}

// Do does one work after the other, until the time is over or the context ends, which is no error. It returns how the search has ended,
// which the caller records in the folder.
func (c *Campaign) Do(ctx context.Context, works ...Work) (campaignfolder.End, error) {
	limited, cancel := findings.Until(ctx, c.Stop, ErrStop)
	defer cancel()
	dir := c.Folder.WorkDir()
	err := errors.Join(os.RemoveAll(dir), os.MkdirAll(dir, 0o755)) // a call that was killed has left runs there
	for _, w := range works {
		if err == nil {
			err = c.turns(limited, w)
		}
	}
	err = errors.Join(err, c.close(works...), os.RemoveAll(dir))
	if err != nil || ctx.Err() != nil {
		return campaignfolder.Unfinished, err
	}
	return c.end(), nil
}

// turns lets the runs of a work take turns with control runs and shrinking.
func (c *Campaign) turns(ctx context.Context, w Work) (err error) {
	c.work = w
	for isClosed := false; err == nil && ctx.Err() == nil; {
		if onFailure := c.Findings.NextWork(); onFailure != nil {
			err = onFailure(ctx)
		} else if c.mayBeginRun() {
			err = c.search(ctx)
		} else if !isClosed {
			isClosed = true
			err = c.close(w)
		} else {
			break
		}
	}
	if errors.Is(err, context.Canceled) && ctx.Err() != nil {
		return nil
	}
	return err
}

func (c *Campaign) close(works ...Work) (err error) {
	c.Lock()
	defer c.Unlock()
	for _, w := range works {
		err = errors.Join(err, w.Close())
	}
	return err
}

// MayGoOn reports whether the work has time left, and no failure waits for it to pause.
func (c *Campaign) MayGoOn() bool {
	mustPause := c.Findings.NextWork() != nil
	c.Lock()
	defer c.Unlock()
	hasTime := c.Elapsed() < c.For || c.work.NeedsOvertime()
	isOver := c.work.IsOver() || c.IsClosing() || c.Findings.HasFirst()
	return hasTime && !isOver && !mustPause
}

func (c *Campaign) mayBeginRun() bool {
	return c.MayGoOn() && c.Holds(func() bool { return c.HasTimeForRun() || c.work.NeedsOvertime() })
}

func (c *Campaign) hasSuspect() bool { return c.Holds(c.work.HasSuspect) }

// Holds asks a question that needs the lock.
func (c *Campaign) Holds(question func() bool) bool {
	c.Lock()
	defer c.Unlock()
	return question()
}

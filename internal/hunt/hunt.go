package hunt

import (
	"context"
	"errors"
	"os"
	"slices"
	"sync"
	"time"

	"whitewater/internal/campaign/draw"
	"whitewater/internal/campaign/huntfolder"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/system"
	"whitewater/internal/trial"
	"whitewater/internal/trial/known"
)

// Strategy is a way to draw plans.
type Strategy string

// The strategies.
const (
	Plain Strategy = "plain" // each plan has a style of its own
	Fixed Strategy = "fixed" // see draw.Drawer.Fixed
)

// Options of a hunt.
type Options struct {
	Folder   *huntfolder.Folder
	Drawer   draw.Drawer
	Strategy Strategy
	Named    []string // the kinds of faults that the user has asked for

	For       time.Duration // of search, including that of earlier calls; no run begins that would outlast it by much
	ShrinkFor time.Duration // for all that follows one finding: see allowance.go
	Parallel  int
	Control   bool                // each failure gets control runs before it is shrunk
	OnlyList  bool                // the hunt ends with its checklist, and For is the time of this call
	First     bool                // the hunt ends with its first failure
	Known     huntfolder.Patterns // findings that match one are counted, and nothing else

	// Stop is when the runs that are still under way are cancelled; zero: never. The hunt plans to be over by then.
	Stop time.Time
	// Least is the time of search that a pass needs if Stop ends the search.
	Least time.Duration

	// Idle returns when the machine has room for one more run than are under way; nil: Parallel is the limit. See package capacity.
	Idle func(context.Context) error

	Trials *trial.Trials // makes every run
	// Busy returns for how long all processors of the machine have worked so far. It may be nil.
	Busy func() time.Duration
	// Report writes the report of a run that has been moved to dir. "again" is the command that repeats it. It returns the run in
	// one sentence.
	Report func(dir, again string) (string, error)
	// Command stands in front of a scenario's path in the command that runs it.
	Command string
	// Found is called with each failure that has a new cause, before it is shrunk, with each that shrinking has set apart, and with
	// each new doubt that recurs.
	Found func(huntfolder.Failure)
	// NotStarted is called with the whole cause if the first run does not start. It may be nil.
	NotStarted func(cause string)

	// These are about the checklist, and may be nil. Listed is called when it is made, and Suspected when some faults are tried again
	// for a failure or a warning.
	Listed    func(Listed)
	Suspected func(faults int, symptom string)
	// Judged is called with the entries of one place and subject, once each of them has its outcome.
	Judged func(row []listed.Result)
}

// MaxCauses is how many failures with different causes a hunt keeps and shrinks. Further ones are only counted.
const MaxCauses = 20

// Progress is the current state of a hunt.
type Progress struct {
	Left     time.Duration // of the search
	Runs     int
	Unknown  int
	Failures int // with different causes
	Known    int // runs that failed in a known way
	UnderWay int // runs
	InDoubt  int // those of them whose plan is being repeated

	OnlyList           bool
	Listed, ListedLeft int           // the faults of the checklist, and how many of these are not yet tried
	ListedRest         time.Duration // about how long those take
	RunsEachTest       bool          // that is the last step before the faults are listed
	Suspects           int           // the faults of a failed round that are still to be tried one by one

	Aims, Tried int           // the known faults at requests, and how many of these have hit
	Rest        time.Duration // about how long the others take; 0: not known

	Controlling string // the cause of the failure whose control runs are under way; "": none
	Shrinking   string // the cause of the failure that is being shrunk; "": none
	Faults      int    // of its smallest plan so far
	Measuring   bool   // runs of that plan count how often it fails

	Allowed time.Duration // what is left of the time for the control runs and the shrinking of that failure; 0: it has no limit
	Usual   time.Duration // how long the quickest run took to get a verdict; 0: none has yet
	Doing   []Activity    // the oldest first
}

// Hunt is a search that is under way.
type Hunt struct {
	o         Options
	starts    starts
	hasRounds bool
	system    *system.System
	accepted  known.List

	mu             sync.Mutex // guards all below, and the writes to the folder
	progress       Progress
	searched       time.Duration // before the present turn
	since          time.Time     // when the present turn of the search began; zero during the shrinking
	began          time.Time     // this call
	longest        time.Duration // of its runs, with their judging; of one with rounds, only its start and one round
	longestRound   time.Duration
	quickest       time.Duration // likewise, of the runs that have passed or failed; 0: there is none
	triedBefore    int           // see Progress.Tried; before this call
	searchedBefore time.Duration // likewise
	number         int           // of the last run that has begun
	unserved       int           // runs that ended at the start
	knowledge      *knowledge
	list           *listing // nil: the hunt has no checklist
	owesRun        bool     // its list is empty and no plan is drawn yet, so one run may begin after the time of search
	failures       []huntfolder.Failure
	doubted        []string // the causes of the doubts that have recurred

	unexplained *unexplained // it waits to be shrunk
	activities  []*Activity

	foundAt      time.Time            // when a finding made the search pause; zero while it goes on
	printedAt    map[string]time.Time // of the failures that this call has found, by their cause
	allowed      string               // the cause of the failure that had the last allowance; only the goroutine of Run uses it
	allowedUntil time.Time
}

// New prepares a hunt, which continues after the runs that its folder has.
func New(o Options) (*Hunt, error) {
	m := o.Folder.Manifest
	h := &Hunt{o: o, began: time.Now(), number: m.Shard - m.Shards, knowledge: newKnowledge(), printedAt: map[string]time.Time{}}
	h.system = o.Drawer.System
	h.accepted = m.Accepted
	h.hasRounds = o.Strategy != Fixed && o.Drawer.HasRounds()
	h.starts = starts{busy: o.Busy, isUrgent: h.hasSuspect, lookPause: 500 * time.Millisecond}
	runs, err := o.Folder.Runs()
	if err != nil {
		return nil, err
	}
	for _, r := range runs {
		if h.number = max(h.number, r.Number); m.Vouches(r) {
			h.searched = max(h.searched, seconds(r.At))
			h.count(r)
		}
		h.knowledge.recall(r)
	}
	if err := h.openList(); err != nil {
		return nil, err
	}
	if o.OnlyList {
		h.o.For += h.searched
	}
	h.searchedBefore = h.searched
	h.triedBefore = h.knowledge.requests.tried()
	failures, err := o.Folder.Failures()
	for _, f := range failures {
		if f.IsDoubt() {
			h.doubted = append(h.doubted, f.Cause)
		} else {
			h.failures = append(h.failures, f)
		}
	}
	return h, err
}

func seconds(s float64) time.Duration { return time.Duration(s * float64(time.Second)) }

// Run searches until the time is over or the context ends, which is no error. The search pauses for control runs and shrinking.
// It returns how the search has ended, which the caller records in the folder.
func (h *Hunt) Run(ctx context.Context) (huntfolder.End, error) {
	limited, cancel := until(ctx, h.o.Stop, errStop)
	defer cancel()
	if err := h.turns(limited); err != nil || ctx.Err() != nil {
		return huntfolder.Unfinished, err
	}
	return h.end(), nil
}

func (h *Hunt) turns(ctx context.Context) (err error) {
	work := h.o.Folder.WorkDir()
	if err := errors.Join(os.RemoveAll(work), os.MkdirAll(work, 0o755)); err != nil { // a hunt that was killed has left runs there
		return err
	}
	defer func() { err = errors.Join(err, h.endNarrowing(), os.RemoveAll(work)) }()
	for isClosed := false; err == nil && ctx.Err() == nil; {
		if i, isControl := h.nextWork(); isControl {
			err = h.control(ctx, i)
		} else if i >= 0 {
			err = h.shrink(ctx, i)
		} else if h.hasUnexplained() {
			err = h.shrinkUnexplained(ctx)
		} else if h.mayBeginRun() {
			err = h.search(ctx)
		} else if !isClosed { // no run is under way, and this can add a failure
			isClosed = true
			err = h.endNarrowing()
		} else {
			break
		}
	}
	if errors.Is(err, context.Canceled) && ctx.Err() != nil {
		return nil
	}
	return err
}

// endNarrowing counts the failed rounds for which no time is left as failures of their own, and saves the list.
func (h *Hunt) endNarrowing() error {
	h.mu.Lock()
	defer h.mu.Unlock()
	if !h.list.isMade() {
		return nil
	}
	return errors.Join(h.list.driver.Close(), h.saveList())
}

// nextWork returns the index of the first failure that waits for control runs or shrinking, or -1, and which of them comes next.
func (h *Hunt) nextWork() (i int, isControl bool) {
	isCostly := h.starts.costly() > 0
	h.mu.Lock()
	defer h.mu.Unlock()
	for i, f := range h.failures {
		switch {
		case h.needsShrinking(f) && (isCostly || seconds(f.Found.Seconds) > h.o.ShrinkFor/2): // a control run lasts as long as its plan
			return i, false
		case h.needsControl(f):
			return i, true
		case h.needsShrinking(f):
			return i, false
		}
	}
	return -1, false
}

func (h *Hunt) needsShrinking(f huntfolder.Failure) bool {
	endsList := h.o.OnlyList && h.list.isMoot // it needs no fault, so there is nothing to leave out
	return h.o.ShrinkFor > 0 && !endsList && !h.isSideFinding(f) && f.Smallest == nil && h.isNews(f)
}

// isNews reports whether a failure is the system's own, and unknown to the user.
func (h *Hunt) isNews(f huntfolder.Failure) bool {
	return !h.isKnown(f) && !f.Control.BlamesInstruments()
}

// isSideFinding reports whether a failure is that of a whole round, and nobody waits for its fault.
func (h *Hunt) isSideFinding(f huntfolder.Failure) bool { return f.Item == "" && h.hasNamedFirst() }

// hasNamedFirst reports whether the list has named the one fault that the user waits for.
func (h *Hunt) hasNamedFirst() bool {
	return h.o.OnlyList && h.o.First && slices.ContainsFunc(h.failures, func(f huntfolder.Failure) bool {
		return f.Item != "" && h.isNews(f)
	})
}

// mustPause reports whether a finding waits for the search to pause.
func (h *Hunt) mustPause() bool {
	i, _ := h.nextWork()
	return i >= 0 || h.hasUnexplained()
}

func (h *Hunt) mayBeginRun() bool {
	if !h.mayGoOn() {
		return false
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.hasTimeForRun() || h.isNarrowing() || h.owesRun
}

func (h *Hunt) over() bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	isListOver := h.o.OnlyList && h.list.isOver()
	return (h.elapsed() >= h.o.For && !h.isNarrowing() && !h.owesRun) || isListOver || h.closing() || h.endsWithFailure()
}

// endsWithFailure reports whether a failure has ended the search. The caller holds mu.
func (h *Hunt) endsWithFailure() bool {
	return h.o.First && slices.ContainsFunc(h.failures, h.isNews)
}

// elapsed returns the time of search so far. The caller holds mu.
func (h *Hunt) elapsed() time.Duration {
	if h.since.IsZero() {
		return h.searched
	}
	return h.searched + time.Since(h.since)
}

// Progress returns the state of the hunt. Any goroutine may call it.
func (h *Hunt) Progress() Progress {
	h.mu.Lock()
	defer h.mu.Unlock()
	p := h.progress
	p.Left, p.Failures = max(0, h.o.For-h.elapsed()), len(h.failures)
	p.Aims = len(h.knowledge.requests.aims)
	p.Tried = h.knowledge.requests.tried()
	if gained := p.Tried - h.triedBefore; gained > 0 {
		p.Rest = (h.elapsed() - h.searchedBefore - h.starts.costly()) * time.Duration(p.Aims-p.Tried) / time.Duration(gained)
	}
	if !h.o.Stop.IsZero() {
		p.Left = min(p.Left, max(0, time.Until(h.o.Stop)))
	}
	if p.Controlling != "" || p.Shrinking != "" {
		p.Allowed = max(0, time.Until(h.allowedUntil))
	}
	p.Usual = h.quickest
	p.OnlyList = h.o.OnlyList
	h.showList(&p)
	for _, a := range h.activities {
		p.Doing = append(p.Doing, *a)
	}
	return p
}

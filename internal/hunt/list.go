package hunt

import (
	"cmp"
	"hash/fnv"
	"math"
	"slices"
	"time"

	"whitewater/internal/campaign/blindspot"
	"whitewater/internal/campaign/huntfolder"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/checklist/listdriver"
	"whitewater/internal/evidence/steady"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/internal/trial"
)

// mostSurveys is how many runs may end before they have shown what the system does.
const mostSurveys = 3

// listing is the checklist with which a hunt of services begins. The hunt's lock guards it.
type listing struct {
	driver *listdriver.Driver   // nil until a run has shown the requests
	stored huntfolder.Checklist // without its entries, and with the time of the calls before this one

	isSurveyed bool // such a run is under way
	surveys    int
	isMoot     bool // the system fails without any fault
	draft      draft
}

// openList leaves the list nil if the hunt has none.
func (h *Hunt) openList() error {
	if !h.hasRounds {
		return nil
	}
	h.list = &listing{draft: h.newDraft()}
	earlier, err := h.o.Folder.Checklist()
	if earlier == nil || err != nil {
		return err
	}
	h.list.stored = *earlier
	h.list.driver = h.newDriver(earlier.Entries)
	h.knowledge.suiteTime = seconds(earlier.Pass)
	study, err := h.o.Folder.Calibration()
	h.o.Trials.Recall(study)
	h.o.Trials.KnowTests(earlier.Tests)
	return err
}

// newDriver takes a suite to keep one processor busy, unless the user has chosen the number of runs. Load scripts mostly wait.
func (h *Hunt) newDriver(earlier []listed.Result) *listdriver.Driver {
	o := listdriver.Options{
		Drawer: h.o.Drawer, Copies: h.o.Parallel, BusyCopies: h.o.Parallel, First: h.o.First, OnlyList: h.o.OnlyList, HalveFor: h.o.ShrinkFor,
		IsKnown: h.known, Suspected: h.o.Suspected, Judged: h.o.Judged,
	}
	if one := h.list.stored.OneTest; one > 0 {
		o.TestsPerSuite = int(seconds(h.list.stored.Pass) / one)
	}
	if h.o.Idle != nil {
		o.Copies = math.MaxInt // a suspect gets a further run
		o.BusyCopies = mostTimesParallel * h.o.Parallel
		if system.HasSuite(h.system) {
			o.BusyCopies = max(1, h.o.Parallel/2)
		}
	}
	if o.Suspected == nil {
		o.Suspected = func(int, string) {}
	}
	if o.Judged == nil {
		o.Judged = func([]listed.Result) {}
	}
	return listdriver.New(o, earlier)
}

// isMade reports whether the faults are listed. l may be nil.
func (l *listing) isMade() bool { return l != nil && l.driver != nil }

// isOver reports whether nothing is left to do for the list. l may be nil.
func (l *listing) isOver() bool {
	switch {
	case l == nil, l.isMoot:
		return true
	case l.driver == nil:
		return l.surveys >= mostSurveys && !l.isSurveyed
	}
	return l.driver.IsDone()
}

// terms returns those of a run that begins now. The caller holds mu.
func (h *Hunt) terms() listdriver.Terms {
	timing := listdriver.Timing{Suite: h.knowledge.suiteTime, Starts: h.list.stored.Starts, Timeouts: h.knowledge.requests.timeouts}
	timing.OneTest = h.list.stored.OneTest
	return listdriver.Terms{Timing: timing, Start: h.list.stored.Start, IsLate: !h.hasTimeForRun()}
}

// hasListWork reports whether a new run could do something for the list. The caller holds mu.
func (h *Hunt) hasListWork() bool {
	switch l := h.list; {
	case l.isOver():
		return false
	case l.driver == nil:
		return !l.isSurveyed
	}
	return h.list.driver.HasWork(h.terms())
}

// hasSuspect reports whether the next run of the list confirms or searches for a failure.
func (h *Hunt) hasSuspect() bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.list.isMade() && h.list.driver.HasSuspect(h.terms())
}

// isNarrowing reports whether something has failed, and there is still time to find the fault that is to blame. The caller holds mu.
func (h *Hunt) isNarrowing() bool {
	return h.list.isMade() && !h.list.isMoot && h.list.driver.IsSearching()
}

// makeList lists the faults of the draft. The caller holds mu.
func (h *Hunt) makeList(selection runfolder.Selection) error {
	l := h.list
	items, rare, unseen := l.draft.items, l.draft.rare, l.draft.unseen
	l.draft = draft{}
	var own []listed.Fault
	for _, i := range items {
		if h.isOwn(i) {
			own = append(own, i)
		} else {
			l.stored.OfOthers = append(l.stored.OfOthers, i.Name())
		}
	}
	l.stored.Pass = h.knowledge.suiteTime.Seconds()
	l.driver = h.newDriver(nil)
	l.driver.Add(own...)
	l.stored.Rare = rare
	l.stored.Unseen = unseen
	if h.o.OnlyList { // a hunt goes on with all kinds
		l.stored.Unseen = blindspot.Union(unseen, blindspot.OfFaults(h.o.Named, items))
	}
	h.owesRun = len(own) == 0 && !h.o.OnlyList
	if h.o.Listed != nil && len(own) > 0 {
		var p Progress
		h.showList(&p)
		list := l.stored
		list.Entries = l.driver.Entries()
		spots := list.NotCovered(h.o.Folder.Manifest)
		h.o.Listed(Listed{Faults: len(own), Start: l.stored.Start, Suite: h.knowledge.suiteTime, Length: p.ListedRest, NotCovered: spots, Selection: selection})
	}
	return h.saveList()
}

// Listed says how large a checklist is.
type Listed struct {
	Faults int
	Start  time.Duration // of the system
	Suite  time.Duration // one pass; 0: there is none
	Length time.Duration // an estimate for the whole list

	Selection  runfolder.Selection
	NotCovered []blindspot.Spot
}

// isOwn reports whether an item belongs to this shard.
func (h *Hunt) isOwn(i listed.Fault) bool {
	m := h.o.Folder.Manifest
	hash := fnv.New32a()
	hash.Write([]byte(i.Name()))
	return int(hash.Sum32()%uint32(m.Shards)) == m.Shard-1
}

// learnStarts takes the times of the services' starts from a run. The caller holds mu.
func (l *listing) learnStarts(record steady.Record, whole time.Duration) {
	if l.stored.Starts == nil {
		l.stored.Starts = map[string]time.Duration{}
	}
	for name, s := range record.Services {
		l.stored.Starts[name] = min(cmp.Or(l.stored.Starts[name], s.Start), s.Start)
	}
	l.stored.Start = min(cmp.Or(l.stored.Start, whole), whole)
}

// saveList also saves what calibration has shown, for the next call. The caller holds mu.
func (h *Hunt) saveList() error {
	list := h.list.stored
	list.Entries = h.list.driver.Entries()
	list.Seconds += time.Since(h.began).Seconds()
	if known := h.o.Trials.Calibration(); known != nil {
		if err := h.o.Folder.SaveCalibration(known.Study); err != nil {
			return err
		}
	}
	return h.o.Folder.SaveChecklist(list)
}

// needsNoControl reports whether the list itself shows that a failure needs its fault, and no instrument. The caller holds mu.
func (h *Hunt) needsNoControl(f huntfolder.Failure) bool {
	if f.Item == "" || !h.list.isMade() {
		return f.Item != ""
	}
	entries := h.list.driver.Entries()
	isOfAttempt := f.Broad == trial.BroadOfSuite(runfolder.ParallelDriver) // the suite has passed in between
	hasSurvived := slices.ContainsFunc(entries, func(e listed.Result) bool { return e.Standing == listed.Survived })
	isInstrumented := slices.ContainsFunc(entries, func(e listed.Result) bool { return e.Kind.HasInstrument() && e.Name() == f.Item })
	return isOfAttempt || (hasSurvived && !isInstrumented)
}

// showList adds the state of the list to the progress. The caller holds mu.
func (h *Hunt) showList(p *Progress) {
	if !h.list.isMade() {
		return
	}
	timing := h.terms().Timing
	timing.Suite = seconds(h.list.stored.Pass) // as on a processor of its own
	now := h.list.driver.Progress(timing)
	p.Listed = now.Faults
	p.ListedLeft = now.Faults - now.Tried
	p.ListedRest = now.Rest / time.Duration(max(1, h.o.Parallel/2))
	p.Suspects = now.Suspects
}

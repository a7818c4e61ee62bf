package checklist

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"time"

	"whitewater/internal/campaign"
	"whitewater/internal/campaign/blindspot"
	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/findings"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/campaign/memory"
	"whitewater/internal/checklist/listdriver"
	"whitewater/internal/evidence/steady"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/internal/trial"
)

// mostSurveys is how many runs may end before they have shown what the system does.
const mostSurveys = 3

// Options of a list. Each function is required, unless its comment says otherwise.
type Options struct {
	Named []string // the kinds of faults that the user has asked for

	Since *memory.Memory // what an earlier list knows; may be nil
	// IsShort means that the list may pass without the faults that have not changed since then.
	IsShort bool
	// KeepsRuns means that each run stays in the folder under its number, without the nodes' data.
	KeepsRuns bool
	// GiveUp ends the runs that go on after [ErrLastCheckpoint]. It may be nil.
	GiveUp <-chan struct{}

	Listed    func(campaign.Listed)            // the faults are listed
	Suspected func(faults int, symptom string) // some faults are tried again, for a failure or a warning
	Judged    func(row []listed.Result)        // all faults of one place and subject have their results
	// Dropped is told of faults that were made in vain, why, and what their run has shown. It may be nil.
	Dropped func(faults int, reason, seen string)
}

// List is a checklist while it is made and tried. It implements [campaign.Work], and the campaign's lock guards it.
type List struct {
	// CameOutEmpty means that this call has made the list, and that it has no fault.
	CameOutEmpty bool

	c       *campaign.Campaign
	o       Options
	seed    uint64                   // all runs share it, so that they choose the same test commands
	isBrief bool                     // see OpenBrief
	driver  *listdriver.Driver       // nil until a run has shown the requests
	stored  campaignfolder.Checklist // without its entries, and with the time of the calls before this one

	journal *journal
	memory  *memory.Memory // for the next list; nil until this one is made
	suite   memory.Suite   // as the survey has seen it
	pace    pace

	isSurveyed   bool // a survey is under way
	runsEachTest bool // the survey has reached its last step
	surveys      int
	draft        draft
}

// Open returns the list of a folder, or begins one. Each call gets the campaign's whole time.
func Open(c *campaign.Campaign, o Options) (*List, error) {
	c.For += c.Elapsed()
	c.Findings.WantsFault = true
	l := &List{c: c, o: o, draft: newDraft(c.Repertoire.System, c.Repertoire.Templates)}
	c.Findings.MayWait = l.goesOnFirst
	return l, l.recall()
}

// OpenBrief is Open for a list that leaves time to a search. It has no further templates and no unasked faults, and runs no test alone.
// The verdict does not wait for its end, so what is unconfirmed by then is recorded as a doubt.
func OpenBrief(c *campaign.Campaign, o Options) (*List, error) {
	o.Named = nil // the search has all kinds
	l := &List{c: c, o: o, draft: newDraft(c.Repertoire.System, nil), isBrief: true}
	return l, l.recall()
}

// recall takes over from an earlier call, if there was one.
func (l *List) recall() error {
	l.seed = findings.SeedOf(l.c.Folder.Manifest.Seed, 1)
	l.journal = newJournal(l.c)
	l.c.ListProgress = l.progress
	l.c.Findings.IsProven = l.proves
	earlier, err := l.c.Folder.Checklist()
	if earlier == nil || err != nil {
		return err
	}
	l.stored = *earlier
	l.memory = cmp.Or(l.c.Folder.Memory(), memory.New(l.c.Folder.Manifest.System))
	l.o.Since = nil
	if slices.ContainsFunc(earlier.Entries, func(e listed.Result) bool { return e.Pasts != nil }) { // they have what the earlier list knew
		l.o.Since = l.memory
	}
	l.driver = l.newDriver(earlier.Entries)
	l.c.Knowledge.SuiteTime = findings.Seconds(earlier.Pass)
	study, err := l.c.Folder.Calibration()
	l.c.Trials.Recall(study)
	l.c.Trials.KnowTests(earlier.Tests)
	return err
}

// newDriver takes a suite to keep one processor busy, unless the user has chosen the number of runs. Load scripts mostly wait.
func (l *List) newDriver(earlier []listed.Result) *listdriver.Driver {
	c := l.c
	o := listdriver.Options{
		Repertoire: c.Repertoire, Copies: c.Parallel, BusyCopies: c.Parallel, First: c.First, MayStayOpen: l.isBrief, HalveFor: c.ShrinkFor,
		IsKnown: c.Findings.Knows, Recall: l.withPast, Suspected: l.o.Suspected, Judged: l.o.Judged,
		Decided: l.journal.add, Dropped: l.tellDropped,
	}
	if one := l.stored.OneTest; one > 0 {
		o.TestsPerSuite = int(findings.Seconds(l.stored.Pass) / one)
	}
	if c.Idle != nil {
		o.Copies = math.MaxInt // a suspect gets a further run
		o.BusyCopies = campaign.MostTimesParallel * c.Parallel
		if system.HasSuite(c.Repertoire.System) {
			o.BusyCopies = max(1, c.Parallel/2)
		}
	}
	return listdriver.New(o, earlier)
}

func (l *List) tellDropped(faults int, reason, seen string) {
	if l.o.Dropped != nil {
		l.o.Dropped(faults, reason, l.journal.hider.Hide(seen))
	}
}

func (l *List) IsOver() bool {
	switch {
	case l.c.Findings.IsMoot:
		return true
	case l.driver == nil:
		return l.surveys >= mostSurveys && !l.isSurveyed
	}
	return l.driver.IsDone()
}

func (l *List) HasRun() bool {
	switch {
	case l.IsOver():
		return false
	case l.driver == nil:
		return !l.isSurveyed
	}
	return l.driver.HasWork(l.terms())
}

func (l *List) HasSuspect() bool { return l.driver != nil && l.driver.HasSuspect(l.terms()) }

// NeedsOvertime reports whether something has failed, and there is still time to find the fault that is to blame.
func (l *List) NeedsOvertime() bool {
	return l.driver != nil && !l.c.Findings.IsMoot && l.driver.IsSearching()
}

// Close counts the failed rounds for which no time is left as failures of their own, and saves the list.
func (l *List) Close() error {
	if l.driver == nil {
		return nil
	}
	return errors.Join(l.driver.Close(), l.save())
}

// terms returns the terms for a run that begins now.
func (l *List) terms() listdriver.Terms {
	k := l.c.Knowledge
	timing := listdriver.Timing{Suite: k.SuiteTime, OneTest: l.stored.OneTest, Starts: l.stored.Starts, Timeouts: k.Timeouts()}
	return listdriver.Terms{Timing: timing, Start: l.stored.Start, IsLate: !l.c.HasTimeForRun()}
}

// makeList lists the faults of the draft.
func (l *List) makeList(selection runfolder.Selection) error {
	faults := slices.Concat(l.draft.faults, l.earlierFollowUps())
	l.stored.Gone = l.earlier().FindingsOutside(faults)
	isOwn := l.share()
	var own []listed.Fault
	for _, f := range faults {
		if isOwn(f) {
			own = append(own, f)
		} else {
			l.stored.OfOthers = append(l.stored.OfOthers, f.Name())
			l.stored.Others = append(l.stored.Others, l.withPast(f))
		}
	}
	l.beginMemory()
	suite := l.c.Knowledge.SuiteTime
	l.stored.Pass = suite.Seconds()
	l.stored.Rare = l.draft.rare
	l.stored.Unseen = blindspot.Union(l.draft.unseen, blindspot.OfFaults(l.o.Named, l.draft.faults))
	l.draft = draft{}
	l.driver = l.newDriver(nil)
	l.driver.Add(own...)
	l.CameOutEmpty = len(own) == 0
	if len(own) > 0 {
		list := l.stored
		list.Entries = l.driver.Entries()
		spots := list.NotCovered(l.c.Folder.Manifest)
		l.o.Listed(campaign.Listed{
			Faults: len(own), Start: l.stored.Start, Suite: suite, Length: l.progress().Rest, NotCovered: spots, Selection: selection, Since: l.since(list.Entries),
		})
	}
	return l.save()
}

// learnStarts takes the times of the services' starts from a run.
func (l *List) learnStarts(record steady.Record, whole time.Duration) {
	if l.stored.Starts == nil {
		l.stored.Starts = map[string]time.Duration{}
	}
	for name, s := range record.Services {
		l.stored.Starts[name] = min(cmp.Or(l.stored.Starts[name], s.Start), s.Start)
	}
	l.stored.Start = min(cmp.Or(l.stored.Start, whole), whole)
}

// save also saves what calibration has shown, for the next call.
func (l *List) save() error {
	list := l.stored
	list.Entries = l.driver.Entries()
	list.Seconds += time.Since(l.c.Began).Seconds()
	list.IsShort = l.o.IsShort && l.o.Since != nil
	if known := l.c.Trials.Calibration(); known != nil {
		if err := l.c.Folder.SaveCalibration(known.Study); err != nil {
			return err
		}
	}
	return errors.Join(l.c.Folder.SaveChecklist(list), l.saveMemory(list), l.journal.err)
}

// goesOnFirst reports whether the list has time for more faults, and knows that the system can pass. A finding is reported at once, so its
// control runs and its shrinking can wait.
func (l *List) goesOnFirst() bool {
	isBeforeDeadline := l.c.Stop.IsZero() || time.Until(l.c.Stop) > l.c.ShrinkFor
	hasTime := l.c.HasTimeForRun() && isBeforeDeadline && !l.c.IsClosing()
	return hasTime && !l.c.First && l.driver != nil && !l.IsOver() && l.driver.HasSurvivor()
}

// proves reports whether the list itself shows that a failure needs its fault, and no instrument.
func (l *List) proves(f campaignfolder.Failure) bool {
	if f.Item == "" || l.driver == nil {
		return f.Item != ""
	}
	entries := l.driver.Entries()
	isOfAttempt := f.Broad == trial.BroadOfSuite(runfolder.ParallelDriver) // the suite has passed in between
	isInstrumented := slices.ContainsFunc(entries, func(e listed.Result) bool { return e.Kind.HasInstrument() && e.Name() == f.Item })
	return isOfAttempt || (l.driver.HasSurvivor() && !isInstrumented)
}

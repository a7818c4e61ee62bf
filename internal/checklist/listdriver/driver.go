package listdriver

import (
	"cmp"
	"slices"
	"time"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/trial"
)

// Options of a driver. All are required.
type Options struct {
	Repertoire repertoire.Repertoire
	// Copies is how many can run at a time, and BusyCopies how many keep all processors busy.
	Copies, BusyCopies int
	TestsPerSuite      int           // so many single tests take as long as the suite
	First              bool          // only the first finding matters
	MayStayOpen        bool          // a verdict does not wait for the end of the list, so what is unconfirmed by then counts as a doubt
	HalveFor           time.Duration // for how long a round may still be halved once the time is over; 0: none is ever halved

	IsKnown func(trial.Symptom) bool
	// Recall gives a fault that is added what earlier lists know about it.
	Recall func(listed.Fault) listed.Fault
	// Suspected is told of each failure that is now confirmed or searched for, and Judged of each row whose faults all have their results.
	Suspected func(faults int, symptom string)
	Judged    func(row []listed.Result)
	// Decided gets each decision about a task. Dropped is told of faults that were made in vain, why, and what their run has shown.
	Decided func(listed.Decision)
	Dropped func(faults int, reason, seen string)
}

// Terms say what the driver may do now.
type Terms struct {
	Timing Timing
	Start  time.Duration // of the whole system
	IsLate bool          // the time is over, so only suspects are tried
}

// Driver has the faults of a list, and what has become of them. Neither it nor its copies are safe for concurrent use.
type Driver struct {
	o       Options
	order   Order
	entries []*entry // as they are listed
	urgent  []*entry // the same, the most urgent first

	copies      []*Copy
	searches    []*search
	hangs       []string // the places of the faults after which the system has stayed broken
	starts      int      // of copies, without the one that has made the survey
	parts       int      // see [task.part]
	hasOneRound bool     // a checkpoint cannot make all checks
}

// New returns a driver with the entries of an earlier call, if there was one. Those without a verdict get another chance.
func New(o Options, earlier []listed.Result) *Driver {
	d := &Driver{o: o, hasOneRound: !canCheckRounds(o.Repertoire.System)}
	for _, e := range earlier {
		d.entries = append(d.entries, recall(e))
	}
	d.Add()
	return d
}

// Add adds the faults that are new.
func (d *Driver) Add(items ...listed.Fault) {
	isListed := map[string]bool{}
	for _, e := range d.entries {
		isListed[e.Name()] = true
	}
	for _, i := range items {
		if !isListed[i.Name()] {
			d.entries = append(d.entries, recall(listed.Result{Fault: d.o.Recall(i)}))
		}
	}
	d.order = NewOrder(d.o.Repertoire.System, d.faults())
	d.urgent = slices.SortedStableFunc(slices.Values(d.entries), func(x, y *entry) int { return d.order.Compare(x.Fault, y.Fault) })
	d.update()
}

func (d *Driver) faults() (all []listed.Fault) {
	for _, e := range d.entries {
		all = append(all, e.Fault)
	}
	return all
}

// Entries returns all, in the order in which they were added.
func (d *Driver) Entries() (all []listed.Result) {
	for _, e := range d.entries {
		stored := e.stored(e.isOpen() && d.mayLoseTick(e)) // the next call knows nothing of that search
		if e.Standing == listed.Warned {
			stored.Cause = cmp.Or(d.causeRepeatedBy(e), e.Cause)
		}
		all = append(all, stored)
	}
	return all
}

// HasSurvivor reports whether any task has, which shows that the system does not fail by itself.
func (d *Driver) HasSurvivor() bool {
	return slices.ContainsFunc(d.entries, func(e *entry) bool {
		return e.Standing == listed.Survived || slices.ContainsFunc(e.tasks, (*task).hasSurvived)
	})
}

// IsDone reports whether each fault has its result.
func (d *Driver) IsDone() bool { return !slices.ContainsFunc(d.entries, (*entry).isOpen) }

// GiveUp leaves the open faults of a kind unjudged.
func (d *Driver) GiveUp(kind listed.Kind, why string) error {
	for t := range d.openTasks() {
		if t.entry.Kind == kind {
			d.decide(t, givenUp(why))
		}
	}
	defer d.update()
	return d.closeSearches(false)
}

// update gives the faults their results as far as their tasks have them, and reports the rows that this completes.
func (d *Driver) update() {
	d.leaveOutSequels()
	for _, e := range d.entries {
		isHeld := d.mayLoseTick(e) && !slices.ContainsFunc(e.tasks, func(t *task) bool { return t.Standing == listed.Failed })
		if !e.isOpen() || isHeld || !d.conclude(e) {
			continue
		}
		var row []listed.Result
		for _, other := range d.entries {
			if other.Place == e.Place && other.Subject == e.Subject {
				row = append(row, other.stored(false))
			}
		}
		if !slices.ContainsFunc(row, func(other listed.Result) bool { return other.Standing == listed.Untried }) {
			d.o.Judged(row)
		}
	}
}

// Close ends the searches for which no time is left. No copy may be running.
func (d *Driver) Close() error {
	err := d.closeSearches(true)
	for t := range d.openTasks() {
		if t.wrong != nil {
			d.decide(t, noTimeToConfirm(t))
		}
	}
	d.update()
	for _, e := range d.entries {
		e.wasBegun, e.wasTried = false, false
		if o := e.resultSoFar(); e.isOpen() && o.Standing != listed.Untried {
			e.set(o)
			e.IsPartial = true
		}
	}
	return err
}

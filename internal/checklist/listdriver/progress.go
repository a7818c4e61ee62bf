package listdriver

import (
	"slices"
	"time"

	"whitewater/internal/campaign/listed"
)

// Progress returns the present one, without its Rest.
func (d *Driver) Progress() listed.Progress {
	p := listed.Progress{Faults: len(d.entries)}
	for _, e := range d.entries {
		e.wasTried = e.wasTried || e.isEnded() || (e.isOpen() && !slices.ContainsFunc(e.tasks, (*task).isToBeMade))
		e.wasBegun = e.wasBegun || e.wasTried || slices.ContainsFunc(e.tasks, (*task).wasMade)
		if e.wasTried {
			p.Tried++
		}
		if e.wasBegun {
			p.Begun++
		}
	}
	for t := range d.openTasks() {
		if t.isSuspect() {
			p.Suspects++
		}
	}
	return p
}

func (e *entry) isEnded() bool { return !e.isOpen() && !e.IsPartial }

func (t *task) wasMade() bool { return t.awaitsCheckpoint() || t.Standing != listed.Untried }

// Work returns for how long the tasks keep the list busy that have been made, and those that are to come. Only the ratio of the two is
// reliable. Repeats are expected as often as they have come so far.
func (d *Driver) Work(terms Terms) (done, rest time.Duration) {
	var repeats, possible, repeatable time.Duration
	newCopy := terms.Start + 2*terms.Timing.Suite // with its last checks
	done = time.Duration(d.starts) * newCopy
	for _, e := range d.entries {
		for _, t := range e.tasks {
			work := t.work(terms)
			switch {
			case t.wasMade():
				done += work
				possible += t.possibleRepeats() * work
			case t.isOpen():
				rest += work
				repeatable += t.possibleRepeats() * work
			}
			if t.isOpen() && !t.isBusy() && t.entry.NeedsNewSystem() {
				rest += newCopy
			}
			if t.isRepeat {
				repeats += work
			}
		}
	}
	const usualShare, itsWeight = 0.2, float64(20 * time.Second)
	share := (float64(repeats) + usualShare*itsWeight) / (float64(possible) + itsWeight)
	return done, rest + time.Duration(min(1, share)*float64(repeatable))
}

// work is the cost of the task for the whole list. One that waits leaves the processors to others.
func (t *task) work(terms Terms) time.Duration {
	const waitingTogether = 3
	work := t.cost(terms.Timing)
	if t.entry.Kind.Waits() {
		work /= waitingTogether
	}
	return work
}

func (t *task) possibleRepeats() time.Duration {
	if t.isRepeat || t.Nth > 1 {
		return 0
	}
	return time.Duration(min(t.entry.mostRepeats(), max(0, t.Site.Times-1)))
}

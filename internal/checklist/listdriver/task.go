package listdriver

import (
	"iter"
	"slices"
	"time"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/checklist/survey"
	"whitewater/internal/network/request"
	"whitewater/internal/trial"
)

// mostSlowOccurrences is [survey.MostOccurrences] for a slow fault.
const mostSlowOccurrences = 3

// task is a fault at one occurrence of one site. A fault that is no attempt has a single task.
type task struct {
	entry *entry
	listed.Attempt
	level      level
	rank       int  // among those of its fault that are as urgent
	isRepeat   bool // of a fault that was masked
	hasRepeats bool
	needsSuite bool // its single test has not served
	result     listed.Result
	tries      int // that have not made or not judged it
	phase      phase
	lastTry    *try           // nil: it has been in no round
	known      *trial.Symptom // a wrong result that it has had, and that the user knows
	suspicion
}

// openTasks visits those that lack a result, the most urgent first.
func (d *Driver) openTasks() iter.Seq[*task] {
	return func(yield func(*task) bool) {
		for _, e := range d.urgent {
			for _, t := range e.tasks {
				if t.isOpen() && !yield(t) {
					return
				}
			}
		}
	}
}

func (t *task) fault() listed.Fault { return t.entry.At(t.Site) }

// pick returns where the task is made.
func (t *task) pick() listed.Pick {
	p := t.entry.Pick(t.Site, t.Nth)
	if t.needsSuite {
		return p.WithSuite()
	}
	return p
}

func (t *task) isQuick() bool {
	takesSeconds := t.entry.Kind.IsSlow() || t.entry.Kind.Waits()
	return t.pick().Test != "" && !t.isSuspect() && !takesSeconds
}

// cost estimates how long the task takes.
func (t *task) cost(timing Timing) time.Duration {
	if t.pick().Test != "" {
		timing.Suite = timing.OneTest
	}
	return timing.Cost(t.entry.Fault)
}

func totalCost(tasks []*task, timing Timing) (sum time.Duration) {
	for _, t := range tasks {
		sum += t.cost(timing)
	}
	return sum
}

// addRepeats adds the tasks that the evidence of this one calls for. Of the tests that cause a request, only some check what became of it.
func (t *task) addRepeats() {
	e := t.entry
	if t.TimedOut && t.Evidence.IsWrite && e.Aim.Then == request.LateReply {
		for _, site := range e.Sites {
			e.add(site, 1, false)
		}
	}
	isSiteRepeated := slices.ContainsFunc(e.tasks, func(other *task) bool { return other.Site == t.Site && other.hasRepeats })
	if !t.Evidence.IsMasked || t.isRepeat || isSiteRepeated {
		return
	}
	t.hasRepeats = true
	e.Skipped -= t.Site.Unlike // they are among the occurrences
	left := e.mostRepeats()
	sites := slices.DeleteFunc(slices.Clone(e.Sites), func(s listed.Site) bool {
		return s != t.Site && (s.Request != t.Site.Request || e.has(s, 1))
	})
	for nth := 1; len(sites) > 0; nth++ {
		for _, site := range sites {
			switch {
			case e.has(site, nth):
			case left > 0:
				e.add(site, nth, true)
				left--
			default:
				e.Skipped++
			}
		}
		sites = slices.DeleteFunc(sites, func(s listed.Site) bool { return s.Times <= nth })
	}
}

func (e *entry) mostRepeats() int {
	if e.Kind.IsSlow() {
		return mostSlowOccurrences - 1
	}
	return survey.MostOccurrences - 1
}

// dropRepeats removes the further occurrences of a site at which a test has noticed the fault.
func (d *Driver) dropRepeats(t *task) {
	isNeedless := func(other *task) bool {
		return other.isRepeat && other.Site == t.Site && other.isOpen() && other.isFree()
	}
	for _, other := range t.entry.tasks {
		if isNeedless(other) && other.lastTry != nil {
			d.decide(other, repeatNotNeeded())
		}
	}
	t.entry.tasks = slices.DeleteFunc(t.entry.tasks, isNeedless)
}

// holdsBack reports whether another task of its fault waits for this one. In a fixed order, each list shows a bug at the same occurrence.
// Only the repeats of different sites run side by side, because a list would end with them on one copy.
func (t *task) holdsBack(other *task) bool {
	areSideBySide := t.isRepeat && other.isRepeat && t.Site != other.Site
	mayDropIt := t.phase == wrongButKnown && other.isRepeat && t.Site == other.Site
	return t.isOpen() && (t.wrong != nil || mayDropIt || (t.phase == running && !areSideBySide))
}

func (t *task) isHeldBack() bool {
	return slices.ContainsFunc(t.entry.tasks, func(other *task) bool { return other.holdsBack(t) })
}

// isOptional reports whether the system may never give the task a chance.
func (t *task) isOptional() bool {
	needsLock := t.entry.IsAttempt() && t.entry.Aim.Then == request.Abort
	return t.entry.IsOptional || t.isRepeat || needsLock
}

// chances returns how often an optional task is tried.
func (t *task) chances() int {
	kinds := []listed.Kind{listed.Idle, listed.Power, listed.Migration, listed.LateLogin, listed.StartAlone}
	if t.entry.IsAttempt() || slices.Contains(kinds, t.entry.Kind) {
		return 1
	}
	return 2
}

// isLastTry reports whether the task gets a new system. A request may come only until a stock is used up, or a cache is warm.
func (t *task) isLastTry() bool { return t.tries == mostTries-1 }

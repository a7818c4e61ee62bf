package listdriver

import (
	"cmp"
	"iter"
	"slices"
	"time"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/checklist/survey"
	"whitewater/internal/network/request"
	"whitewater/internal/trial"
)

const (
	// mostTries is how often a task is tried in vain until it is given up.
	mostTries = 3
	// mostSlowOccurrences is [survey.MostOccurrences] for a slow fault.
	mostSlowOccurrences = 3
)

// entry is a fault with its tasks.
type entry struct {
	listed.Result
	tasks    []*task
	wasBegun bool // see [listed.Progress]
	wasTried bool
	partial  listed.Result // of an earlier call; it stands until the fault has another
}

// state is how far a task has got in a round.
type state int

const (
	inNoRound state = iota
	running         // its steps have not ended
	passedOn        // the next task of its fault may follow, but no record shows this one
	made            // it only waits for its checkpoint
)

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
	state      state
	isKnown    bool           // it has had a wrong result that the user knows, and its round has not ended
	isDoubted  bool           // its wrong result keeps a hunt from passing, even if nothing confirms it
	part       int            // equal for the suspects that are tried together, later ones first; 0: it is no suspect
	search     *search        // the last that has made it a suspect; may be nil
	wrong      *trial.Symptom // of its attempt, until that is confirmed
}

// recall returns an entry with the tasks that it has had, and those that are still open.
func recall(stored listed.Result) *entry {
	e := &entry{Result: stored}
	e.Pasts = stored.PastsToContinue()
	if e.IsPartial {
		e.partial = stored
	}
	if e.IsTriedAgain() {
		e.set(listed.Result{})
	}
	if !e.isOpen() {
		return e
	}
	e.Attempts = nil
	e.Left = nil
	e.Skipped = 0
	if !e.IsAttempt() {
		e.add(listed.Site{}, 1, false)
	}
	for at := range e.Sites {
		e.addSite(at)
	}
	for at := range e.Picks {
		e.addVariants(at)
	}
	for n := 0; n < len(e.tasks); n++ {
		t := e.tasks[n]
		at := slices.IndexFunc(stored.Attempts, func(a listed.Attempt) bool { return a.Site == t.Site && a.Nth == t.Nth })
		if at >= 0 && (stored.Attempts[at].Standing == listed.Survived || stored.Attempts[at].Standing == listed.NotApplicable) {
			t.Attempt = stored.Attempts[at]
			t.result.Standing = t.Standing
			t.addRepeats()
		}
	}
	return e
}

// addSite adds the tasks that the site with an index always has, and those that its past calls for.
func (e *entry) addSite(at int) {
	site, past := e.Sites[at], e.PastAt(at)
	if !site.IsSpare || past.IsFinding() || (past.IsChanged && e.HadSpares()) {
		e.add(site, 1, false)
	}
	for nth := 2; nth <= min(site.InCall, site.Times, survey.MostInCall); nth++ {
		e.add(site, nth, false)
	}
	if nth := e.NthOf(site, past.Pick); nth > 0 {
		e.add(site, nth, false)
	}
	e.Skipped += site.Unlike
}

func (e *entry) addVariants(at int) {
	for n, p := range e.Picks[at] {
		if p.IsVariant {
			e.add(e.Sites[at], n+1, false)
		}
	}
}

// set gives the fault a result, which may be that of another.
func (e *entry) set(r listed.Result) {
	r.Fault = e.Fault
	r.Attempts = e.Attempts
	r.Left = nil
	r.Skipped = e.Skipped
	e.Result = r
}

func (e *entry) isOpen() bool { return e.Standing == listed.Untried }

func (e *entry) has(site listed.Site, nth int) bool {
	return slices.ContainsFunc(e.tasks, func(t *task) bool { return t.Site == site && t.Nth == nth })
}

func (e *entry) add(site listed.Site, nth int, isRepeat bool) {
	if e.has(site, nth) {
		return
	}
	t := &task{entry: e, Attempt: listed.Attempt{Site: site, Nth: nth}, isRepeat: isRepeat}
	t.place()
	e.tasks = append(e.tasks, t)
}

// stored returns the entry with its attempts. With "isHeld", none counts as judged.
func (e *entry) stored(isHeld bool) listed.Result {
	stored := e.Result
	for _, t := range e.tasks {
		switch {
		case !e.IsAttempt():
		case t.Standing == listed.Untried || isHeld:
			stored.Left = append(stored.Left, t.turn())
		default:
			stored.Attempts = append(stored.Attempts, t.Attempt)
		}
	}
	return stored
}

// conclude gives the fault the gravest result of its tasks, once one has failed or all are judged. It reports whether it has.
func (e *entry) conclude() bool {
	order := []listed.Standing{
		listed.NotApplicable, listed.Survived, listed.Warned, listed.Known, listed.Unjudged, listed.LeftOut, listed.Untried,
		listed.Failed,
	}
	gravest := slices.MaxFunc(e.tasks, func(x, y *task) int {
		return cmp.Compare(slices.Index(order, x.Standing), slices.Index(order, y.Standing))
	})
	if at := slices.IndexFunc(e.tasks, func(t *task) bool { return t.result.InDoubt }); at >= 0 && gravest.Standing == listed.Unjudged {
		gravest = e.tasks[at]
	}
	if gravest.Standing == listed.Untried {
		return false
	}
	if len(e.Sites) > 1 {
		e.Fault = e.At(gravest.Site)
	}
	e.set(gravest.result)
	if e.partial.Standing == listed.Warned && (e.Standing == listed.Survived || e.Standing == listed.NotApplicable) { // it need not recur
		e.set(e.partial)
		e.IsPartial = false
		cmp.Or(e.taskWarnedBefore(), gravest).Standing = listed.Warned
	}
	e.Sightings = nil
	for _, t := range e.tasks {
		e.Sightings = append(e.Sightings, t.result.Sightings...)
	}
	return true
}

// taskWarnedBefore returns the task that has had a warning in an earlier call; nil if there is none.
func (e *entry) taskWarnedBefore() *task {
	for _, t := range e.tasks {
		hadWarning := func(a listed.Attempt) bool { return a.Site == t.Site && a.Nth == t.Nth && a.Standing == listed.Warned }
		if slices.ContainsFunc(e.partial.Attempts, hadWarning) {
			return t
		}
	}
	return nil
}

// resultSoFar returns the gravest doubt, known finding or warning of a fault that is still open; an empty result if it has none.
func (e *entry) resultSoFar() listed.Result {
	all := []listed.Result{e.partial}
	for _, t := range e.tasks {
		all = append(all, t.result)
	}
	for _, counts := range []func(listed.Result) bool{
		func(o listed.Result) bool { return o.InDoubt },
		func(o listed.Result) bool { return o.IsPartial && o.Standing == listed.Unjudged },
		func(o listed.Result) bool { return o.Standing == listed.Known },
		func(o listed.Result) bool { return o.Standing == listed.Warned },
	} {
		if at := slices.IndexFunc(all, counts); at >= 0 {
			return all[at]
		}
	}
	return listed.Result{}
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
	return t.pick().Test != "" && t.part == 0 && !takesSeconds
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

func (t *task) isOpen() bool { return t.Standing == listed.Untried && t.entry.isOpen() }

func (t *task) hasSurvived() bool { return t.Standing == listed.Survived }

func (t *task) isBusy() bool { return t.state != inNoRound }

// isFree reports whether the task is in no round, and no suspect.
func (t *task) isFree() bool { return !t.isBusy() && t.part == 0 }

func (t *task) isUnconfirmed() bool { return t.isOpen() && t.wrong != nil }

func (t *task) isSoughtForFailure() bool { return t.search != nil && !t.search.isOfWarning() }

// isHalved reports whether the task is a suspect for the failure of a checkpoint.
func (t *task) isHalved() bool { return t.part > 0 && t.wrong == nil && t.isSoughtForFailure() }

func (t *task) isToBeMade() bool { return t.isOpen() && t.state != made }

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

// keepKnown takes a wrong result that the user knows. Its sightings count even if another task settles the fault, before or after.
func (t *task) keepKnown(s trial.Symptom) {
	t.isKnown = true
	t.result.Sightings = s.Sightings
	if !t.entry.isOpen() {
		t.entry.Sightings = append(t.entry.Sightings, s.Sightings...)
	}
}

// dropRepeats removes the further occurrences of a site at which a test has noticed the fault.
func (t *task) dropRepeats() {
	t.entry.tasks = slices.DeleteFunc(t.entry.tasks, func(other *task) bool {
		return other.isRepeat && other.Site == t.Site && other.isOpen() && other.isFree()
	})
}

// holdsBack reports whether another task of its fault waits for this one. In a fixed order, each list shows a bug at the same occurrence.
// Only the repeats of different sites run side by side, because a list would end with them on one copy.
func (t *task) holdsBack(other *task) bool {
	areSideBySide := t.isRepeat && other.isRepeat && t.Site != other.Site
	mayDropIt := t.isKnown && other.isRepeat && t.Site == other.Site
	return t.isOpen() && (t.wrong != nil || mayDropIt || (t.state == running && !areSideBySide))
}

func (t *task) isHeldBack() bool {
	return slices.ContainsFunc(t.entry.tasks, func(other *task) bool { return other.holdsBack(t) })
}

// endSteps says that its copy has carried out the steps of the task. One that is settled by now stays out of the round.
func (t *task) endSteps(isMade bool) {
	switch {
	case !t.isBusy():
	case isMade:
		t.state = made
	default:
		t.state = passedOn
	}
}

// release makes the task wait for another round.
func (t *task) release() {
	t.state = inNoRound
	t.isKnown = false
}

func (t *task) settle(o listed.Result) {
	t.release()
	t.result = o
	t.Standing = o.Standing
	t.wrong = nil
}

// retry is release for a task that a round has not made or not judged. After some tries, it gets a result instead.
func (t *task) retry(last listed.Result) {
	t.release()
	t.tries++
	t.needsSuite = t.needsSuite || (t.isLastTry() && t.wrong == nil)
	if t.wrong != nil {
		last = listed.Result{Standing: listed.Unjudged, Text: t.wrong.Summary + "; no new system could confirm that: " + last.Text}
		last.InDoubt = t.isDoubted
		last.Sightings = t.wrong.Sightings
	}
	if t.tries >= mostTries || (last.Standing == listed.NotApplicable && t.tries >= t.chances()) {
		t.settle(last)
	}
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

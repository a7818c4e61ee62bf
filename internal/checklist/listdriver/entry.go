package listdriver

import (
	"cmp"
	"reflect"
	"slices"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/checklist/survey"
	"whitewater/internal/trial/known"
)

// entry is a fault with its tasks.
type entry struct {
	listed.Result
	tasks    []*task
	wasBegun bool // see [listed.Progress]
	wasTried bool
	partial  listed.Result // of an earlier call; it stands until the fault has another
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
	if !e.isOpen() {
		stored.Sightings = slices.Concat(e.Sightings, e.knownSightings())
	}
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

// conclude gives a fault the result of its gravest task, once one has failed or all are judged. It reports whether it has.
func (d *Driver) conclude(e *entry) bool {
	gravest := slices.MaxFunc(e.tasks, func(x, y *task) int { return cmp.Compare(x.Standing.RankAmongSites(), y.Standing.RankAmongSites()) })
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
	looksSound := e.Standing == listed.Survived || e.Standing == listed.NotApplicable
	if looksSound && e.partial.Standing == listed.Warned { // a warning need not recur
		e.set(e.partial)
		e.IsPartial = false
		warnedTask := cmp.Or(e.taskWarnedBefore(), gravest)
		d.decide(warnedTask, warnedEarlier(e.Text))
	}
	e.Sightings = nil
	for _, t := range e.tasks {
		e.Sightings = append(e.Sightings, t.result.Sightings...)
	}
	return true
}

// knownSightings returns those of the known wrong results that the fault's result lacks, because a new failure has settled it.
func (e *entry) knownSightings() (all []known.Sighting) {
	for _, t := range e.tasks {
		if t.known == nil {
			continue
		}
		for _, s := range t.known.Sightings {
			if !slices.ContainsFunc(e.Sightings, func(other known.Sighting) bool { return reflect.DeepEqual(s, other) }) {
				all = append(all, s)
			}
		}
	}
	return all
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
	gravest := slices.MaxFunc(all, func(x, y listed.Result) int { return cmp.Compare(x.RankWhileOpen(), y.RankWhileOpen()) })
	if gravest.RankWhileOpen() == 0 {
		return listed.Result{}
	}
	return gravest
}

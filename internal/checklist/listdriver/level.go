package listdriver

import (
	"cmp"
	"slices"
	"time"

	"whitewater/internal/campaign/listed"
)

// level is a part of the list that is begun before the next. So each fault is tried once before any is tried again.
type level struct {
	urgency listed.Urgency
	isBegun bool      // an earlier list has begun its sites; these are ended one by one, or short lists might never end any
	at      time.Time // of the last result at its sites
	isDepth bool
}

func (l level) compare(other level) int {
	return cmp.Or(
		cmp.Compare(l.urgency, other.urgency), falseFirst(!l.isBegun, !other.isBegun), l.at.Compare(other.at), falseFirst(l.isDepth, other.isDepth),
	)
}

func falseFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case b:
		return -1
	}
	return 1
}

// place gives a task its level and its turn. It must not be among those of its fault yet.
func (t *task) place() {
	e, turn := t.entry, t.turn()
	past := e.PastAt(turn.Site)
	t.level = level{urgency: e.UrgencyOf(turn), isBegun: past.IsBegun}
	if t.level.isBegun {
		return
	}
	if t.level.urgency == listed.Old {
		t.level.at = past.At
	}
	for _, other := range e.tasks {
		if other.level.urgency == t.level.urgency {
			t.rank++
		}
	}
	t.level.isDepth = t.rank > 0
}

func (t *task) turn() listed.Turn {
	return listed.Turn{Site: max(0, slices.Index(t.entry.Sites, t.Site)), Nth: t.Nth}
}

func (t *task) isSlowDepth() bool { return t.level.isDepth && t.entry.Kind.IsSlow() }

// waiting returns the tasks that are no suspects and that a copy can try now, the most urgent first. The copy is nil for a new one.
// Within a level, the faults take turns, and those come last that may repeat a failure for which each checkpoint waits long.
func (d *Driver) waiting(terms Terms, c *Copy) (all []*task) {
	if terms.IsLate || (d.o.First && d.hasLead()) {
		return nil
	}
	isTaken, isRisky := d.riskyPlaces(c)
	for t := range d.openTasks() {
		if t.isFree() && !isTaken[t.entry.Place] && !t.isHeldBack() {
			all = append(all, t)
		}
	}
	slices.SortStableFunc(all, func(x, y *task) int {
		if order := x.level.compare(y.level); order != 0 {
			return order
		}
		return cmp.Or(falseFirst(isRisky[x.entry.Place], isRisky[y.entry.Place]), falseFirst(x.isSlowDepth(), y.isSlowDepth()), cmp.Compare(x.rank, y.rank))
	})
	return all
}

// riskyPlaces returns the links and services whose faults have made the system hang, or are suspects. One of the first is taken while
// another copy tries a new fault there, so that only one copy at a time waits for the same hang.
func (d *Driver) riskyPlaces(c *Copy) (isTaken, isRisky map[string]bool) {
	isTaken, isRisky = map[string]bool{}, map[string]bool{}
	for _, place := range d.hangs {
		isRisky[place] = true
	}
	for _, other := range d.copies {
		for _, one := range other.round {
			isTaken[one.Place] = isTaken[one.Place] || (other != c && !other.isOfPart && isRisky[one.Place])
		}
	}
	for _, s := range d.searches {
		for _, t := range s.tasks {
			isRisky[t.entry.Place] = isRisky[t.entry.Place] || (t.isOpen() && !s.isOfWarning())
		}
	}
	return isTaken, isRisky
}

// firstLevel returns the beginning of some waiting tasks, up to the end of their first level. A task that has missed holds no level open.
func firstLevel(waiting []*task) []*task {
	first := slices.IndexFunc(waiting, func(t *task) bool { return t.tries == 0 })
	if first < 0 {
		return waiting
	}
	end := slices.IndexFunc(waiting, func(t *task) bool { return t.level.compare(waiting[first].level) > 0 })
	if end < 0 {
		return waiting
	}
	return waiting[:end]
}

// candidates returns the tasks from which the copy chooses. It gets none if the first level needs a new system, and no other copy is about
// to make room for one.
func (c *Copy) candidates(terms Terms) []*task {
	all := c.d.waiting(terms, c)
	if !slices.ContainsFunc(c.d.copies, func(other *Copy) bool { return other != c && other.isRetiring }) {
		all = firstLevel(all)
	}
	return firstLevel(slices.DeleteFunc(all, func(t *task) bool { return t.entry.Template != c.template || t.needsNewSystem() }))
}

package listdriver

import (
	"slices"
	"time"

	"whitewater/internal/campaign/listed"
)

// roundSize is how many faults share a checkpoint. If that costs a start, longRoundSize do.
const roundSize, longRoundSize = 15, 40

// HasWork reports whether a new copy is worth its start.
func (d *Driver) HasWork(terms Terms) bool { return len(d.forNewCopy(terms)) > 0 }

// HasSuspect reports whether a failure or a warning waits for a copy.
func (d *Driver) HasSuspect(terms Terms) bool { return len(d.nextPart(terms, true)) > 0 }

// IsSearching reports whether a failure is still to be confirmed or searched for, even if the time is over.
func (d *Driver) IsSearching() bool {
	for t := range d.openTasks() {
		if d.hasOvertimeFor(t) {
			return true
		}
	}
	return false
}

func (d *Driver) hasOvertimeFor(t *task) bool {
	isSought := t.isSuspect() && t.isSoughtForFailure() && time.Since(t.search.since) < d.o.HalveFor
	return isSought || t.wrong != nil
}

// nextPart returns the suspects that are tried next. A single one needs a new system.
func (d *Driver) nextPart(terms Terms, isNewSystem bool) []*task {
	parts := map[int][]*task{}
	var confirming []*task
	var halving []*search
	for t := range d.openTasks() {
		if t.isBusy() && t.wrong != nil {
			confirming = append(confirming, t)
		}
		if t.isBusy() && t.isHalved() && d.triesAll() && !terms.IsLate {
			halving = append(halving, t.search)
		}
		hasTime := !terms.IsLate || d.hasOvertimeFor(t)
		if t.isSuspect() && !t.isBusy() && hasTime {
			parts[t.part] = append(parts[t.part], t)
		}
	}
	best := 0
	for number, part := range parts {
		needsNew := len(part) == 1 || slices.ContainsFunc(part, (*task).needsNewSystem)
		waitsForTwin := slices.ContainsFunc(confirming, part[0].isTwinOf)
		hasItsCopy := part[0].isHalved() && slices.ContainsFunc(halving, part[0].search.isLike) // the others go on with the list
		if (isNewSystem || !needsNew) && !waitsForTwin && !hasItsCopy {
			best = max(best, number)
		}
	}
	part := parts[best]
	if len(part) > 1 { // as in their round
		earlier := part[0].search.tasks
		slices.SortFunc(part, func(x, y *task) int { return slices.Index(earlier, x) - slices.Index(earlier, y) })
	}
	return part
}

func (t *task) needsNewSystem() bool { return t.entry.NeedsNewSystem() || t.isLastTry() }

func (d *Driver) isNewlyWrong(t *task) bool { return t.isUnconfirmed() && !d.o.IsKnown(*t.wrong) }

// hasLead reports whether something new has failed whose fault is yet to be confirmed.
func (d *Driver) hasLead() bool {
	return slices.ContainsFunc(d.searches, d.hasNewFailure) || slices.ContainsFunc(slices.Collect(d.openTasks()), d.isNewlyWrong)
}

// forNewCopy returns the first tasks of a new copy. What only a new system can have comes early, so that none is started for it in the end.
// But the first copy takes the most urgent tasks, and so does the second of three or more.
func (d *Driver) forNewCopy(terms Terms) []*task {
	if part := d.nextPart(terms, true); len(part) > 0 {
		return part
	}
	waiting := d.waiting(terms, nil)
	all := slices.Clone(firstLevel(waiting))
	if d.busyBefore(nil) > d.o.BusyCopies {
		isBusy := func(t *task) bool { return !t.entry.Kind.Waits() }
		all, waiting = slices.DeleteFunc(all, isBusy), slices.DeleteFunc(waiting, isBusy)
	}
	if len(all) == 0 {
		return nil
	}
	special := slices.DeleteFunc(slices.Clone(all), func(t *task) bool { return !t.needsNewSystem() })
	const mostForgotten = 2
	hasOtherFault := func(c *Copy) bool { return len(c.round) == 0 || c.round[0].Kind != listed.Forgotten }
	areEnoughForgotten := len(slices.DeleteFunc(slices.Clone(d.copies), hasOtherFault)) >= mostForgotten
	if areEnoughForgotten && all[0].entry.Kind != listed.Forgotten {
		special = slices.DeleteFunc(special, func(t *task) bool { return t.entry.Kind == listed.Forgotten })
	}
	first := all[0]
	isWorthIt := first.needsNewSystem() || d.isWorthAStart(waiting, terms)
	isSecondOfMany := len(d.copies) == 1 && d.o.Copies > 2
	keepsOrder := len(d.copies) == 0 || (isSecondOfMany && isWorthIt)
	switch {
	case d.triesAll() && len(special) > 0 && !keepsOrder:
		first = special[len(special)-1]
	case !isWorthIt:
		return nil
	}
	if !first.needsNewSystem() {
		return []*task{first}
	}
	var batch []*task
	for _, t := range special {
		isAlike := t.entry.Kind == first.entry.Kind || (!t.entry.NeedsNewSystem() && !first.entry.NeedsNewSystem())
		if isAlike && t.entry.Template == first.entry.Template && d.fits(batch, t) {
			batch = append(batch, t)
		}
	}
	return batch
}

// triesAll reports whether the end of the list matters more than its next finding.
func (d *Driver) triesAll() bool { return !d.o.MayStayOpen && !d.o.First }

// isWorthAStart reports whether the present copies would still have work when a new one is ready.
func (d *Driver) isWorthAStart(waiting []*task, terms Terms) bool {
	lasting := slices.DeleteFunc(slices.Clone(d.copies), (*Copy).isInLastRound)
	return totalCost(waiting, terms.Timing) > time.Duration(len(lasting))*terms.Start
}

func (d *Driver) roundSize() int {
	if d.hasOneRound {
		return longRoundSize
	}
	return roundSize
}

// sizeOf counts several attempts with a single test as one, because a checkpoint runs the whole suite.
func (d *Driver) sizeOf(round []*task) int {
	const most = 10 // an interrupt loses the round
	singles := 0
	for _, t := range round {
		if t.pick().Test != "" {
			singles++
		}
	}
	return len(round) - singles + singles/min(max(1, d.o.TestsPerSuite), most)
}

// fits reports whether a task can be added to a round.
func (d *Driver) fits(round []*task, t *task) bool {
	return d.sizeOf(round) < d.roundSize() && d.mayFollow(round, t)
}

func (d *Driver) mayFollow(round []*task, t *task) bool {
	return !slices.ContainsFunc(round, func(earlier *task) bool { return !d.order.MayFollow(earlier.entry.Fault, t.entry.Fault) })
}

// busyBefore counts the older copies whose present faults keep a processor busy; all for nil.
func (d *Driver) busyBefore(c *Copy) (n int) {
	for _, other := range d.copies {
		if other == c {
			break
		}
		if len(other.round) == 0 || !other.round[len(other.round)-1].Kind.Waits() {
			n++
		}
	}
	return n
}

// following returns the next task of a round; none if that is over. While older copies use all processors, it prefers a fault that waits,
// and only one further copy gets any other.
func (c *Copy) following(round []*task, terms Terms) []*task {
	d := c.d
	if part := d.nextPart(terms, false); len(part) > 0 && len(round) == 0 && part[0].entry.Template == c.template {
		return part
	}
	if d.sizeOf(round) >= d.roundSize() {
		return nil
	}
	all := c.candidates(terms)
	fits := func(t *task) bool { return d.mayFollow(round, t) }
	at := -1
	if d.busyBefore(c) >= d.o.BusyCopies {
		at = slices.IndexFunc(all, func(t *task) bool { return t.entry.Kind == listed.Dead && fits(t) }) // these take longest
		if at < 0 {
			at = slices.IndexFunc(all, func(t *task) bool { return t.entry.Kind.Waits() && fits(t) })
		}
	}
	if at < 0 && d.busyBefore(c) <= d.o.BusyCopies {
		at = slices.IndexFunc(all, fits)
		skipsUrgent := at > 0
		if skipsUrgent && d.sizeOf(round) > d.roundSize()/2 { // a restart waits for the beginning of a round
			return nil
		}
	}
	if at < 0 {
		return nil
	}
	return all[at : at+1]
}

// leaveOutSequels settles the faults that begin with one that has failed by itself.
func (d *Driver) leaveOutSequels() {
	for t := range d.openTasks() {
		if t.entry.After == nil || t.isBusy() {
			continue
		}
		at := slices.IndexFunc(d.entries, func(first *entry) bool {
			return first.Standing == listed.Failed && first.After == nil && first.LeavesAs(*t.entry.After)
		})
		if at >= 0 {
			d.decide(t, leftOut(d.entries[at].Name(), d.entries[at].Cause))
		}
	}
}

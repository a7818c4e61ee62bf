package steady

import (
	"fmt"
	"slices"
	"time"
)

const (
	// calmWatch is how long a process is watched after its start. It exceeds leastHold, so that a job in a loop which is too short to
	// last after the faults is seen to end before them.
	calmWatch = leastHold + 500*time.Millisecond
	// blockingWatch is how long a first request may block, as a read from an empty queue does.
	blockingWatch = 6 * time.Second
	// dormantWatch is how long a process must be dormant until nothing more is expected of it.
	dormantWatch = 300 * time.Millisecond
	// longestWatch is for a process that may be a job and keeps working, and longestStart for one that keeps computing in silence.
	longestWatch, longestStart = 2 * time.Minute, 30 * time.Second
	// calmFailures make a crash loop. It may end with the first test command, so it is not waited for.
	calmFailures = 3
)

// Unsettled says which node has not yet shown its steady state; "" if all have.
func (t *Tracker) Unsettled(now int64) string {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, n := range t.all() {
		if !t.isSettled(n, now) {
			return n.last.Node
		}
	}
	return ""
}

func (t *Tracker) isSettled(n *node, now int64) bool {
	look := n.last
	age := time.Duration(now - look.Began)
	known, isKnown := t.known[n.Service]
	switch {
	case look.Completed != 0, look.Down, look.CleanExits > 0, time.Duration(now-t.firstLook) > max(longestWatch, n.EndWithin):
		return true
	case !look.Runs:
		return look.Failures >= calmFailures
	case look.Failures > calmFailures && age < leastHold:
		return true
	case isKnown:
		return t.hasShown(n, known, now)
	case look.Listens:
		until := max(n.life.readyAt, n.life.firstRequest) + int64(calmWatch)
		return len(t.all()) == 1 || now >= max(until, t.nextPollDue(n))
	case n.life.dormantSince != 0:
		return time.Duration(now-n.life.dormantSince) >= dormantWatch
	}
	return now >= t.watchUntil(n)
}

// watchUntil returns until when a process that does not listen may still show something new.
func (t *Tracker) watchUntil(n *node) int64 {
	began := n.last.Began
	until := began + int64(n.EndWithin)
	if n.life.firstRequest != 0 {
		until = max(until, n.life.firstRequest+int64(calmWatch), t.nextPollDue(n))
	} else {
		active := min(n.life.activeUntil, n.life.firstLook+int64(longestStart))
		until = max(until, began+int64(calmWatch), active+int64(lull), began+int64(n.life.start+calmWatch))
	}
	if n.life.firstRequest == 0 && n.last.Connected {
		until = max(until, began+int64(n.life.start+blockingWatch))
	}
	if n.EndWithin > 0 { // a job makes requests that it has not made before, while a worker repeats itself
		until = max(until, t.lastNews(n.Service)+int64(calmWatch))
	}
	return until
}

// hasShown reports whether a process has done what it did in earlier runs, or has had ample time for that.
func (t *Tracker) hasShown(n *node, known Service, now int64) bool {
	age := time.Duration(now - n.last.Began)
	overdue := age > 3*max(known.Start, known.Setup)+2*calmWatch
	switch {
	case known.Habit != Stays:
		return overdue
	case known.LateEnd > 0 && !known.outlives(age) && !t.isWatchedInVain(n, known):
		return false
	case known.Listens && !n.last.Listens:
		return overdue
	case age < known.Setup && !known.Listens:
		return false
	case len(known.Polls) == 0 && !known.Listens && time.Duration(now-n.lastAnswered) < dormantWatch:
		return overdue
	case slices.ContainsFunc(known.Polls, func(p Poll) bool { return !t.hasPolled(n.Service, p) }):
		return overdue
	case len(known.Calls) > 0 && !known.Listens:
		return n.life.firstRequest != 0 || overdue
	}
	return true
}

// isWatchedInVain reports whether no watch is long enough to see a service outlive its late end, and an earlier run has made the longest.
func (t *Tracker) isWatchedInVain(n *node, known Service) bool {
	longest := max(longestWatch, n.EndWithin)
	ageAtLimit := time.Duration(t.firstLook-n.last.Began) + longest
	return known.Watched >= longest && !known.outlives(ageAtLimit)
}

// BeginLoad ends the idle phase. "disturbed" says that a fault has hit the first start.
func (t *Tracker) BeginLoad(now int64, load Load, disturbed bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.phase = loaded
	t.loadBegan = now
	t.tainted = disturbed
	t.hasSuite = load == Suite
	for _, n := range t.all() {
		if _, done := t.learned[n.Service]; !done {
			t.learned[n.Service] = t.describe(n, now)
			t.markPolls(n.Service)
		}
	}
}

// describe returns the steady state of a node's service.
func (t *Tracker) describe(n *node, now int64) Service {
	look := n.last
	known, isKnown := t.known[n.Service]
	s := Service{Habit: Stays, Start: n.life.start, Watched: time.Duration(now - look.Began), Listens: look.Listens, Loopback: look.Loopback}
	switch {
	case look.Completed != 0:
		s.Habit = Ends
		s.Start = time.Duration(look.Completed - look.Began)
	case look.CleanExits > 0:
		s.Habit = Repeats
		s.Start = n.cleanLife
	case isKnown && known.Habit != Stays: // it is only slow this time
		s.Habit = known.Habit
		s.Start = known.Start
	case look.Listens:
		s.Start = time.Duration(n.life.readyAt - look.Began)
	case n.life.firstRequest != 0:
		s.Start = time.Duration(n.life.firstRequest - look.Began)
	case isKnown:
		s.Start = known.Start
	}
	s.Calls = t.calleesOf(n.Service)
	if len(s.Calls) == 0 {
		s.Calls = known.Calls
	}
	s.Polls = t.pollsOf(n, now)
	s.Setup = t.endOfSetup(n, s.Polls)
	if isKnown && known.Watched > s.Watched { // a short watch can take the rest of a start for polls
		s.Polls = known.Polls
		s.Setup = known.Setup
	}
	return s
}

// NotWorking says for which node the first fault must still wait, because it has made its first request late in an earlier run.
func (t *Tracker) NotWorking(now int64) string {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, n := range t.all() {
		late := t.known[n.Service].LateRequest
		if late > 0 && n.firstRequest == 0 && n.last.Runs && time.Duration(now-n.last.Began) < 2*late+calmWatch {
			return fmt.Sprintf("the first request of %s", n.last.Node)
		}
	}
	return ""
}

// BeginFaults ends the time in which the tracker learns. Later calls do nothing.
func (t *Tracker) BeginFaults(now int64) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.phase != loaded {
		return
	}
	t.phase = disturbed
	t.firstFault = now
	t.roundBegan = now
	for _, n := range t.all() {
		s := t.learned[n.Service]
		if s.Habit == Stays && n.last.Completed != 0 {
			s.Habit = Ends
			s.Start = time.Duration(n.last.Completed - n.last.Began)
		} else if n.last.Runs {
			s.Watched = max(s.Watched, time.Duration(now-n.last.Began))
		}
		if t.known[n.Service].LateRequest > 0 && n.firstRequest == 0 {
			s.LateRequest = onlyAfterFaults
		}
		t.learned[n.Service] = s
	}
	t.settleFlows(now)
}

// noteLateRequest notices a worker whose first request needs longer than it was watched before the first fault.
func (t *Tracker) noteLateRequest(n *node) {
	s := t.learned[n.Service]
	wasSilent := t.firstFault != 0 && n.firstRequest > t.firstFault && s.Habit == Stays && !s.Listens
	if !wasSilent || n.life.firstRequest == 0 || t.known[n.Service].LateRequest != 0 {
		return
	}
	if age := time.Duration(n.life.firstRequest - n.last.Began); age > s.Watched {
		n.lateRequest = age
	}
}

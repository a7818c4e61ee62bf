package steady

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
)

const (
	// A process must last for leastHold after it has become ready or begun to work. If an earlier one has failed after the faults, it
	// must outlive that one, up to longestHold.
	leastHold, longestHold = 3 * time.Second, 20 * time.Second
	// inARow is how many requests a server must serve without a refusal between them.
	inARow = 5
	// lull is a time without requests after which none is waited for.
	lull = time.Second
)

// traffic is the requests of a node in one phase.
type traffic struct {
	made series // those of its own that were answered

	served, refused int // those of others
	streak          int // served since the last refusal
	recovered       bool
	lastCall        int64
	refusal         Request
}

// load is the requests of the test commands.
type load struct {
	writes            signatures // served without faults
	calmWrites        int
	writesAfter       int // of these kinds, since the faults have ended
	lastWriteAfterEnd int64
}

// demand is which requests a node has made until the first fault.
type demand int

const (
	noRequests demand = iota
	polls             // it makes them without load
	works             // it makes them when the load writes
)

func (t *Tracker) noteCalled(n *node, r Request) {
	if t.phase != idle || t.serviceOf(r.From) != "" {
		n.called = true
	}
	switch t.phase {
	case loaded:
		n.calm.count(r)
	case healed:
		n.after.count(r)
	}
}

func (c *traffic) count(r Request) {
	c.lastCall = r.Ended
	if r.Answer == Refused {
		c.refused++
		c.streak = 0
		c.refusal = r
		return
	}
	c.served++
	c.streak++
	c.recovered = c.recovered || c.streak >= inARow
}

func (t *Tracker) noteLoad(one signature, r Request) {
	switch {
	case !r.Writes || r.Answer != Served:
	case t.phase == loaded:
		t.load.writes.add(one)
		t.load.calmWrites++
	case t.phase == healed && t.load.writes[one]:
		t.load.writesAfter++
		t.load.lastWriteAfterEnd = r.Ended
	}
}

func (t *Tracker) demandOf(n *node, s Service, now int64) demand {
	const leastSlots = 3
	switch {
	case s.Habit != Stays:
		return noRequests
	case s.Every > 0 && (t.tainted || isRecent(n.lastAnswered, max(s.Every, n.calm.made.longestGap), now)):
		return polls
	case n.calm.made.slots >= leastSlots && t.load.calmWrites > 0:
		return works
	}
	return noRequests
}

// EndFaults says that all faults have ended.
func (t *Tracker) EndFaults(now int64) {
	t.BeginFaults(now)
	t.mu.Lock()
	defer t.mu.Unlock()
	t.phase = healed
	t.healedAt = now
	for _, n := range t.nodes {
		n.cleanAtHeal = n.last.CleanExits
	}
}

// Lack is a part of the steady state that has not come back.
type Lack struct {
	Node string
	Text string // completes "waited for"
	// Began is when the process started that must now last; 0: something else is missing. One that started in time gets the time to last.
	Began int64
	// Grace is how much longer than the recovery it may take, because it happens only so often.
	Grace time.Duration
	// Slight means that too few requests have been seen to blame the system.
	Slight bool
}

// IsOverdue reports whether it is too late for this part, if the time for recovery ends at a deadline.
func (l Lack) IsOverdue(now, deadline int64) bool {
	if l.Began != 0 {
		return l.Began > deadline || now > deadline+int64(longestStart+longestHold)
	}
	return now > deadline+int64(l.Grace)
}

// Missing returns what has not come back since EndFaults. "ownLoad" says that the load has checks of its own, so that only processes count.
func (t *Tracker) Missing(now int64, ownLoad bool) (lacks []Lack) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, n := range t.all() {
		lack := t.doesNotLast(n, now)
		if !ownLoad {
			lack = cmp.Or(lack, t.doesNotServe(n, now), t.doesNotWork(n, now))
		}
		if lack.Text != "" {
			lack.Node = n.last.Node
			lacks = append(lacks, lack)
		}
	}
	return lacks
}

func (t *Tracker) doesNotLast(n *node, now int64) Lack {
	look, s := n.last, t.learned[n.Service]
	untouched := look.Runs && look.Began < t.firstFault && time.Duration(now-look.Began) >= leastHold
	hasRepeated := s.Habit == Repeats && look.CleanExits > n.cleanAtHeal
	if look.Completed != 0 || look.Down || hasRepeated || untouched { // the judge sees an exit for good by itself
		return Lack{}
	}
	sign := cmp.Or(n.life.readyAt, n.life.firstRequest, look.Began+int64(min(s.Start, longestStart)))
	if look.Runs && now >= max(sign+int64(leastHold), look.Began+int64(n.hold)) {
		return Lack{}
	}
	text := fmt.Sprintf("%s to keep running; it has exited %d times", look.Node, look.Failures+look.CleanExits)
	return Lack{Text: text, Began: look.Began}
}

// doesNotServe demands nothing of a service that also refuses without faults, or whose work a standby has taken over.
func (t *Tracker) doesNotServe(n *node, now int64) Lack {
	refusesAnyway := func(other *node) bool { return other.Service == n.Service && other.calm.refused > 0 }
	tookOver := func(other *node) bool {
		return other.Service != n.Service && other.calm.served == 0 && other.after.recovered
	}
	a := n.after
	switch {
	case n.calm.served+a.refused == 0, a.recovered, n.last.Down, n.last.Completed != 0:
		return Lack{}
	case time.Duration(now-max(a.lastCall, t.healedAt)) > lull*time.Duration(min(1+a.refused, inARow)):
		return Lack{}
	case slices.ContainsFunc(t.all(), refusesAnyway), a.refused > 0 && t.hasCalmLoad() && slices.ContainsFunc(t.all(), tookOver):
		return Lack{}
	}
	text := fmt.Sprintf("%s to serve %d requests in a row; it has refused %d of %d, last `%s`", n.last.Node, inARow, a.refused, a.refused+a.served, a.refusal.Name)
	return Lack{Text: text, Slight: a.refused < inARow || a.streak >= inARow-2 || !t.hasCalmLoad()}
}

func (t *Tracker) hasCalmLoad() bool {
	return slices.ContainsFunc(t.all(), func(n *node) bool { return n.calm.served > 0 })
}

// doesNotWork is only about services that nobody calls. One that serves others may have changed its role, as a promoted replica has.
func (t *Tracker) doesNotWork(n *node, now int64) Lack {
	if n.demand == noRequests || n.last.Down || n.last.Completed != 0 {
		return Lack{}
	}
	needed := 1
	if n.demand == polls { // one request may be only that of its start
		needed = 2
	}
	standsIn := func(other *node) bool {
		return other.Service == n.Service && (other.called || other.after.made.slots >= needed || t.isAtWork(other))
	}
	if slices.ContainsFunc(t.all(), standsIn) {
		return Lack{}
	}
	s := t.learned[n.Service]
	if n.demand == polls {
		text := fmt.Sprintf("%s to poll %s again, as it did every %v", n.last.Node, strings.Join(s.Calls, " and "), s.Every.Round(slot))
		return Lack{Text: text, Grace: 2 * max(s.Every, n.calm.made.longestGap)}
	}
	const leastWrites = 10
	enough := t.load.writesAfter >= max(leastWrites, t.load.calmWrites)
	if !enough && time.Duration(now-t.load.lastWriteAfterEnd) > lull {
		return Lack{}
	}
	text := fmt.Sprintf("%s to make a request again, as it did under load; the load has made %d writes meanwhile", n.last.Node, t.load.writesAfter)
	return Lack{Text: text, Grace: 2 * n.calm.made.longestGap, Slight: !enough}
}

// isAtWork reports whether a silent process may have a long job: its last request was no idle one, and it computes or sleeps for a time.
func (t *Tracker) isAtWork(n *node) bool {
	gotWork := n.lastAnswered > n.last.Began && n.lastRequest.answer == Served && !t.idleRequests[n.lastRequest]
	return gotWork && (n.last.Busy || n.last.Sleep >= lull || n.last.LongSleep)
}

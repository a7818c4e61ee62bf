package steady

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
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
	// These are its own.
	made   series // that were answered without an error
	jobs   series // that were served, and that it does not make without load
	useful series // jobs and polls

	served, refused int // those of others
	streak          int // served since the last refusal
	refusedInARow   int
	recovered       bool
	lastCall        int64
	kinds           map[string]*tally // by name
	refusal         Request
}

// tally counts the requests of one kind.
type tally struct {
	served, refused int
	lastCall        int64
}

// load is the requests of the test commands.
type load struct {
	writes            signatures // served without faults
	calmWrites        int
	writesAfter       int // of these kinds, since the faults have ended
	lastWriteAfterEnd int64
}

func (t *Tracker) noteCalled(n *node, r Request) {
	if t.phase != idle || t.serviceOf(r.From) != "" {
		n.called = true
	}
	if r.Answer == Refused && t.phase >= disturbed {
		t.longestRefusal = min(max(t.longestRefusal, r.Took), longestPoll)
	}
	switch t.phase {
	case loaded:
		n.calm.count(r)
	case healed:
		if r.Ended >= t.healedAt { // one that was given up is reported late
			n.after.count(r)
		}
	}
}

func (c *traffic) count(r Request) {
	c.lastCall = r.Ended
	c.countKind(r)
	if r.Answer == Refused {
		c.refused++
		c.streak = 0
		c.refusedInARow++
		c.recovered = c.recovered && c.refusedInARow < inARow
		c.refusal = r
		return
	}
	c.served++
	c.streak++
	c.refusedInARow = 0
	c.recovered = c.recovered || c.streak >= inARow
}

func (c *traffic) countKind(r Request) {
	if c.kinds == nil {
		c.kinds = map[string]*tally{}
	}
	kind := c.kinds[r.Name]
	if kind == nil && len(c.kinds) >= mostSignatures {
		return
	}
	if kind == nil {
		kind = &tally{}
		c.kinds[r.Name] = kind
	}
	kind.lastCall = r.Ended
	if r.Answer == Refused {
		kind.refused++
	} else {
		kind.served++
	}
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

// EndFaults says that all faults have ended, the last one at "ended".
func (t *Tracker) EndFaults(now, ended int64) {
	t.BeginFaults(now)
	t.mu.Lock()
	defer t.mu.Unlock()
	t.phase = healed
	t.healedAt = now
	t.creditPollsSince(max(ended, t.firstFault))
	for _, n := range t.nodes {
		n.cleanAtHeal = n.last.CleanExits
	}
}

// BeginRound says that further faults follow. What has come back must then come back again.
func (t *Tracker) BeginRound() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.phase = disturbed
	t.work = work{}
	t.load.writesAfter = 0
	for _, n := range t.nodes {
		n.after = traffic{}
		n.hold = 0
		n.blamed = false
		t.demandAgain(n)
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
	// Unsure means that it may have been work that ends by itself. A run that watches it for longer can tell.
	Unsure bool
	// Slight means that too few requests have been seen to blame the system.
	Slight bool

	lastRefusal int64 // of a server or a kind of request that may be called rarely; 0: something else is missing
}

// IsOverdue reports whether it is too late for this part, if the time for recovery ends at a deadline.
func (l Lack) IsOverdue(now, deadline int64) bool {
	if l.Began != 0 {
		return l.Began > deadline || now > deadline+int64(longestStart+longestHold)
	}
	if l.lastRefusal != 0 { // one that came in time says nothing about the deadline; the next request decides, or silence
		return l.lastRefusal > deadline
	}
	return now > deadline+int64(l.Grace)
}

// Load says what the load does while the tracker waits.
type Load int

// The states of the load.
const (
	Ended       Load = iota
	Running          // test commands still make requests
	SelfChecked      // it has checks of its own, so only processes count
)

// Blame says that the time for some lacks has run out. From then on, only requests that succeed end them, and silence does not.
func (t *Tracker) Blame(lacks []Lack) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, lack := range lacks {
		t.nodes[lack.Node].blamed = t.nodes[lack.Node].blamed || !lack.Slight
	}
}

// Missing returns what has not come back since EndFaults.
func (t *Tracker) Missing(now int64, kind Load) (lacks []Lack) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, n := range t.all() {
		lack := t.doesNotLast(n, now)
		if kind != SelfChecked {
			lack = gravest(lack, t.doesNotServe(n, now, kind), t.refusesOneKind(n, now, kind), t.doesNotPoll(n, now), t.doesNotLoop(n), t.doesNotWork(n, now))
		}
		if lack.Text != "" {
			lack.Node = n.last.Node
			lacks = append(lacks, lack)
		}
	}
	return lacks
}

// gravest returns the first lack that is not slight, or else the first.
func gravest(lacks ...Lack) Lack {
	if i := slices.IndexFunc(lacks, func(l Lack) bool { return l.Text != "" && !l.Slight }); i >= 0 {
		return lacks[i]
	}
	return cmp.Or(lacks...)
}

func (t *Tracker) doesNotLast(n *node, now int64) Lack {
	look, s := n.last, t.learned[n.Service]
	untouched := look.Runs && look.Began < t.firstFault && time.Duration(now-look.Began) >= leastHold
	// A process that has worked may end with 0 on purpose, as one with a limit on its jobs does.
	hasWorked := n.after.useful.slots >= 2 || n.after.recovered
	hasRepeated := look.CleanExits > n.cleanAtHeal && (s.Habit == Repeats || hasWorked)
	if look.Completed != 0 || look.Down || hasRepeated || untouched { // the judge sees an exit for good by itself
		return Lack{}
	}
	sign := cmp.Or(n.life.readyAt, n.life.firstRequest, look.Began+int64(min(s.Start, longestStart)))
	if look.Runs && now >= max(sign+int64(leastHold), look.Began+int64(n.hold)) {
		return Lack{}
	}
	text := fmt.Sprintf("%s to keep running; it has failed %d times, and exited %d times with code 0", look.Node, look.Failures, look.CleanExits)
	if look.LastFailure != "" {
		text += "; its last failure: " + look.LastFailure
	}
	return Lack{Text: text, Began: look.Began}
}

// doesNotServe demands nothing of a service that also refuses without faults, or whose work a standby has taken over.
func (t *Tracker) doesNotServe(n *node, now int64, kind Load) Lack {
	a := n.after
	refusesAnyway := t.anyReplica(n, func(other *node) bool { return other.calm.refused > 0 })
	isUncalled := time.Duration(now-max(a.lastCall, t.healedAt)) > t.longestSilence(kind)
	isRarelyCalled := a.refused == 0 && a.served >= 2 && time.Duration(now-t.healedAt) > leastHold
	switch {
	case n.calm.served+a.refused == 0, a.recovered, n.last.Down, refusesAnyway, isRarelyCalled:
		return Lack{}
	case isUncalled && !n.blamed, a.refused > 0 && t.hasStandbyTakenOver(n):
		return Lack{}
	}
	text := fmt.Sprintf("%s to serve %d requests in a row; it has refused %d of %d, last `%s`", n.last.Node, inARow, a.refused, a.refused+a.served, a.refusal.Name)
	persists := a.refused >= inARow || (a.refused >= 2 && a.served == 0)
	lack := Lack{Text: text, Slight: !persists || a.streak >= inARow-2 || !t.hasCalmLoad()}
	if !n.blamed && !lack.Slight { // its callers may have left it for a replica
		lack.lastRefusal = a.refusal.Ended
	}
	return lack
}

// longestSilence returns how long a server may get no request until none is waited for.
func (t *Tracker) longestSilence(kind Load) time.Duration {
	if kind == Running { // a request to a server that hangs shows only when its caller gives up
		return inARow*lull + t.longestRefusal
	}
	return lull
}

// refusesOneKind names a kind of request that a server has always served without faults, and never since them.
func (t *Tracker) refusesOneKind(n *node, now int64, kind Load) Lack {
	const leastServed, leastRefused = 2, 3
	if n.last.Down || t.hasStandbyTakenOver(n) || t.anyReplica(n, func(other *node) bool { return other.calm.refused > 0 }) {
		return Lack{}
	}
	for _, name := range slices.Sorted(maps.Keys(n.after.kinds)) {
		calm, after := n.calm.kinds[name], n.after.kinds[name]
		isUncalled := time.Duration(now-after.lastCall) > t.longestSilence(kind) && !n.blamed
		if calm != nil && calm.served >= leastServed && after.served == 0 && !isUncalled {
			text := fmt.Sprintf("%s to serve `%s` again; it has refused all %d", n.last.Node, name, after.refused)
			lack := Lack{Text: text, Slight: after.refused < leastRefused}
			if !n.blamed {
				lack.lastRefusal = after.lastCall
			}
			return lack
		}
	}
	return Lack{}
}

func (t *Tracker) hasCalmLoad() bool {
	return slices.ContainsFunc(t.all(), func(n *node) bool { return n.calm.served > 0 })
}

// hasStandbyTakenOver reports whether another service, which served nothing without faults, serves now.
func (t *Tracker) hasStandbyTakenOver(n *node) bool {
	return t.hasCalmLoad() && slices.ContainsFunc(t.all(), func(other *node) bool {
		return other.Service != n.Service && other.calm.served == 0 && other.after.recovered
	})
}

// anyReplica reports whether a condition holds for a node, or for another of its service.
func (t *Tracker) anyReplica(n *node, holds func(*node) bool) bool {
	return slices.ContainsFunc(t.all(), func(other *node) bool { return other.Service == n.Service && holds(other) })
}

// doesNotLoop is about a job in a loop that makes requests in each round.
func (t *Tracker) doesNotLoop(n *node) Lack {
	s := t.learned[n.Service]
	goesOn := func(other *node) bool {
		return other.called || other.last.CleanExits > other.cleanAtHeal || other.after.made.slots >= 2
	}
	if s.Habit != Repeats || len(s.Calls) == 0 || n.last.Down || t.anyReplica(n, goesOn) {
		return Lack{}
	}
	return Lack{Text: n.last.Node + " to end or to make requests again", Grace: 2 * s.Start, Slight: t.anyReplica(n, t.isAtWork)}
}

// isAtWork reports whether a silent process may have a long job: its last request was no idle one, and it computes or sleeps. Runtimes
// have timers of their own, so another wait with a limit counts only if the process has not shown that its jobs are short.
func (t *Tracker) isAtWork(n *node) bool {
	const manyJobs = 3
	gotJob := n.lastAnswered > n.last.Began && n.lastRequest.answer == Served && !t.idleRequests[n.lastRequest]
	waits := n.last.Sleep >= lull && n.calm.jobs.slots < manyJobs
	return gotJob && (n.last.Busy || n.last.LongSleep || waits)
}

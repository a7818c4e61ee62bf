package steady

import (
	"regexp"
	"strings"
	"time"
)

// route is a caller, a callee and the name of a request. The first two are services, and the caller "" is the load.
type route struct{ from, to, name string }

// link stands for all requests between the two.
func (r route) link() route { return route{r.from, r.to, ""} }

// anyRequest is the name of all requests in a protocol that is not understood. They cannot be told apart.
const anyRequest = "data"

// flow is what has been seen on one route.
type flow struct {
	route
	writes bool
	errs   bool          // it gets errors even without faults, so they count as successes
	took   time.Duration // the longest success without faults
	last   int64         // the latest success
	epoch  int           // of the tracker, at that success

	idle   series // before the first fault, if it also occurs without load
	loaded series // under load, before the first fault
	calm   tally  // likewise
	paces  [clocks]pace

	calmErrors int // of calm.served

	seen         sightings
	mayBeOfStart bool // see noteRestart
	hadLasted    bool // see hasLasted; at the first fault

	every  time.Duration // the longest pause of a poll; 0: it is none
	usual  vigour        // of a poll without faults
	latest samples

	isDropped bool   // it is not demanded for the rest of the run
	isExcused bool   // likewise, until it has its old pace again
	revival   series // its latest successes at that pace
	wasQuiet  bool   // it had stopped before a later fault began
	failedAt  int64  // when it last failed
	comeback
}

// comeback is what a flow has shown since the faults ended.
type comeback struct {
	after       series
	hasNoError  bool // one of those was no error
	isUpToSpeed bool
	hangsAt     int64 // when the load was last seen to wait unusually long for a reply
}

func (f *flow) isDemanded() bool { return !f.isDropped && !f.isExcused }

func (f *flow) excuse() {
	f.isExcused = true
	f.revival = series{}
}

// isNew reports whether a flow had not succeeded without faults.
func (f *flow) isNew() bool { return f.loaded.slots == 0 && f.every == 0 }

// getsOnlyErrors reports whether errors, which were the exception without faults, have become the rule.
func (f *flow) getsOnlyErrors() bool {
	return f.after.slots >= leastHits && !f.hasNoError && f.calm.served >= leastHits && 2*f.calmErrors < f.calm.served
}

// The load is measured by two clocks. The second serves drivers that make many writes before they end.
const (
	passes = iota
	writes
	clocks
)

// pace compares a flow with one clock of the load. Only the times without any trouble count.
type pace struct {
	first, last int // the clock at the first and the latest success
	hits, ticks int
	longestGap  int
}

func (p *pace) add(clock int, isCalm bool) {
	switch {
	case p.hits == 0 && isCalm:
		*p = pace{first: clock, hits: 1, ticks: clock}
	case isCalm:
		p.hits++
		p.ticks += clock - p.last
		p.longestGap = max(p.longestGap, clock-p.last)
	}
	p.last = clock
}

// keepsUp reports whether the flow has succeeded for nine of ten ticks, or has followed several. The rest may have been under way.
func (p pace) keepsUp() bool {
	isRegular := 10*p.hits >= 9*(p.ticks+1) || (p.follows() && p.hits >= leastHits && p.longestGap <= 2)
	return p.longestGap > 0 && isRegular
}

// follows reports whether the flow has succeeded for each tick that is over. A worker does its job only after the tick.
func (p pace) follows() bool { return p.hits >= p.ticks }

// followsLate reports whether the flow has succeeded for each tick since its first success.
func (p pace) followsLate() bool { return p.hits > p.ticks-p.first }

// pace returns the clock that the flow keeps up with, or else the one that has ticked between its successes; ok is false if none has.
func (f *flow) pace() (clock int, ok bool) {
	if f.paces[passes].keepsUp() || !f.paces[writes].keepsUp() {
		clock = passes
	} else {
		clock = writes
	}
	if f.paces[clock].longestGap == 0 {
		clock = writes
	}
	return clock, f.paces[clock].longestGap > 0
}

// pause returns the longest time between two successes without faults.
func (f *flow) pause() time.Duration {
	if f.every > 0 {
		return max(f.every, f.idle.longestGap)
	}
	return f.loaded.longestGap
}

// flowOf returns nil if there are too many flows.
func (t *Tracker) flowOf(one route) *flow {
	if f := t.flows[one]; f != nil || len(t.flows) >= mostSignatures {
		return f
	}
	t.excuseRenamed(one)
	f := &flow{route: one}
	t.flows[one] = f
	t.allFlows = append(t.allFlows, f)
	return f
}

// excuseRenamed excuses the requests that may have a new name, because one of their words has turned out to be a value.
func (t *Tracker) excuseRenamed(later route) {
	const value = "{}"
	prefix, _, hasValue := strings.Cut(later.name, value)
	if t.phase == idle || !hasValue {
		return
	}
	covers := regexp.MustCompile("^" + strings.ReplaceAll(regexp.QuoteMeta(strings.ToValidUTF8(later.name, "")), regexp.QuoteMeta(value), "[^/ ]+") + "$")
	for _, f := range t.allFlows {
		if f.from == later.from && f.to == later.to && !f.isExcused && strings.HasPrefix(f.name, prefix) && covers.MatchString(f.name) {
			f.excuse()
		}
	}
}

// noteFlow takes a request that has ended.
func (t *Tracker) noteFlow(f *flow, r Request) {
	switch {
	case t.phase == idle:
		f.errs = r.Answer == Error
	case t.phase == loaded && r.Answer == Error:
		f.errs = true
		f.calmErrors++
	}
	if t.phase == loaded {
		f.calm.count(r)
	}
	if r.Answer == Refused || (r.Answer == Error && !f.errs) {
		f.failedAt = r.Ended
		return
	}
	f.writes = r.Writes
	f.wasQuiet = false
	if f.isExcused && r.Answer != Error {
		f.revive(r.Ended)
	}
	if t.phase == idle || (t.phase == loaded && f.idle.slots > 0) {
		f.idle.add(r.Ended)
	}
	if t.phase <= loaded {
		f.took = max(f.took, r.Took)
	}
	if t.phase == loaded {
		f.loaded.add(r.Ended)
	}
	if t.phase >= loaded {
		f.seen.add(t.clock, r.Ended)
		f.mayBeOfStart = f.mayBeOfStart && f.seen.count < leastHits
		for clock := range clocks {
			f.paces[clock].add(t.clock[clock], t.phase == loaded || (f.loaded.slots > 0 && f.epoch == t.epoch))
		}
	}
	if f.idle.slots > 0 {
		f.latest.add(r)
	}
	if t.phase == healed {
		f.after.add(r.Ended)
		f.hasNoError = f.hasNoError || r.Answer != Error
		now := f.latest.vigour()
		f.isUpToSpeed = f.isUpToSpeed || (now != vigour{} && !now.isFarBelow(f.usual))
	}
	f.last = r.Ended
	f.epoch = t.epoch
}

// revive takes a success of a flow that is excused.
func (f *flow) revive(when int64) {
	if !isRecent(f.revival.last, f.pause(), when) {
		f.revival = series{}
	}
	f.revival.add(when)
	f.isExcused = f.revival.slots < leastHits
}

// NotePass says that the load has been through all that it does once more: the suite has passed, or each driver has, on average.
func (t *Tracker) NotePass(now int64) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.tick(passes, now)
	if t.work.current != nil {
		t.passesInChecks++
	}
}

func (t *Tracker) tick(clock int, now int64) {
	t.clock[clock]++
	t.tickedAt[clock] = now
}

// hasStopped reports whether a flow has been absent for longer than ever before, although there was no trouble.
func (t *Tracker) hasStopped(f *flow, now int64) bool {
	if f.every > 0 {
		return !isRecent(f.last, f.pause(), now) && !t.hadTroubleSince(f.from, f.last)
	}
	clock, _ := f.pace()
	p := f.paces[clock]
	absent := t.clock[clock] - p.last
	isLate := !isRecent(f.last, f.pause(), now) || 2*p.last <= t.clock[clock] // a worker may lag behind, but not by half of the load
	return f.epoch == t.epoch && absent > p.longestGap && isLate
}

// NoteFault says that a fault begins. It is not why a flow has stopped before it.
func (t *Tracker) NoteFault(now int64) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, f := range t.allFlows {
		f.wasQuiet = f.wasQuiet || t.hasStopped(f, now)
	}
	t.epoch++
}

package steady

import (
	"cmp"
	"maps"
	"slices"
	"sync"
	"time"
)

type phase int

const (
	idle phase = iota
	loaded
	disturbed
	healed
)

// Tracker follows one run. Its methods may be called from any goroutine.
type Tracker struct {
	known State // from earlier runs

	mu             sync.Mutex // guards the fields below
	phase          phase
	nodes          map[string]*node
	names          []string // of the nodes, sorted
	learned        State
	tainted        bool // see Record.Disturbed
	loadBegan      int64
	firstFault     int64
	firstLook      int64
	longestRefusal time.Duration // a request to a server that hangs shows only after so long
	healedAt       int64
	roundBegan     int64
	epoch          int // counts the faults and all signs of trouble

	hasSuite           bool
	passesInChecks     int // of this round
	clock, clockAtHeal [clocks]int
	tickedAt           [clocks]int64

	givenUp      map[Request]bool // see NoteGivenUp
	idleRequests signatures
	flows        map[route]*flow
	allFlows     []*flow           // in the order in which they were first seen
	replies      map[target]*tally // since the faults have ended
	work         work
	removals     removals
}

// node is what has been seen of one node.
type node struct {
	Role
	last Look
	life life
	round

	firstRequest int64 // of all its processes
	lastAnswered int64
	lastRequest  signature
	lastJob      int64  // its last request that was served, and that it does not make without load
	lastTrouble  int64  // when a request of its own last failed
	calmJobs     series // under load, before the first fault
	calmRequests int    // likewise
	called       bool   // by another node, or by the load
	cleanAtHeal  int
	cleanLife    time.Duration // of the first process that exited with code 0
	stoppedAt    time.Duration // its age at the last of some polls that may have ended by themselves
	lateRequest  time.Duration
}

// round is what a node has done since the faults ended.
type round struct {
	made   series        // its requests that were answered without an error
	useful series        // its jobs and polls
	served int           // the requests of others
	hold   time.Duration // how long its process must last, if that is more than usual
	blamed bool          // see Tracker.Blame
}

// life is what has been seen of the present process of a node.
type life struct {
	firstLook    int64
	firstRequest int64
	readyAt      int64
	start        time.Duration // of a process that has shown nothing else: its work and its first sleep
	activeUntil  int64         // likewise: when those end
	nap          time.Duration // its first sleep after its first request
	slept        bool
	dormantSince int64
}

// NewTracker returns a tracker of nodes, by their names. known may be nil.
func NewTracker(roles map[string]Role, known State) *Tracker {
	t := &Tracker{
		known: known, nodes: map[string]*node{}, names: slices.Sorted(maps.Keys(roles)), learned: State{},
		idleRequests: signatures{}, flows: map[route]*flow{}, replies: map[target]*tally{}, givenUp: map[Request]bool{},
	}
	for name, role := range roles {
		t.nodes[name] = &node{Role: role}
	}
	return t
}

// all returns the nodes that count, sorted by name.
func (t *Tracker) all() (nodes []*node) {
	for _, name := range t.names {
		if n := t.nodes[name]; !n.Ignored {
			nodes = append(nodes, n)
		}
	}
	return nodes
}

// anyReplica reports whether a condition holds for some node of a service.
func (t *Tracker) anyReplica(service string, holds func(*node) bool) bool {
	return slices.ContainsFunc(t.names, func(name string) bool { return t.serviceOf(name) == service && service != "" && holds(t.nodes[name]) })
}

// anyNode returns the first node of a service; nil for the load.
func (t *Tracker) anyNode(service string) (first *node) {
	t.anyReplica(service, func(n *node) bool {
		first = n
		return true
	})
	return first
}

// serviceOf returns "" for the load.
func (t *Tracker) serviceOf(name string) string {
	if n := t.nodes[name]; n != nil && !n.Ignored {
		return n.Service
	}
	return ""
}

// See takes a look at each node.
func (t *Tracker) See(now int64, looks []Look) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, look := range looks {
		n := t.nodes[look.Node]
		t.firstLook = cmp.Or(t.firstLook, now)
		t.noteExits(n, look, now)
		if look.Began != n.last.Began {
			t.replaceLife(n, look, now)
		}
		n.last = look
		n.life.see(now, look)
		t.noteLateRequest(n)
	}
}

// noteExits looks for exits since the last look. They are counted before the next process starts.
func (t *Tracker) noteExits(n *node, look Look, now int64) {
	began := cmp.Or(n.last.Began, look.Began)
	if look.CleanExits > n.last.CleanExits {
		n.cleanLife = cmp.Or(n.cleanLife, time.Duration(now-began))
	}
	if look.Failures <= n.last.Failures || t.phase != healed {
		return
	}
	n.served = 0
	n.useful = series{}
	maps.DeleteFunc(t.replies, func(one target, c *tally) bool { return one.node == look.Node && c.refusedInARow == 0 }) // the next process must serve, too
	if began >= t.firstFault {
		n.hold = max(n.hold, min(longestHold, time.Duration(now-max(began, t.healedAt))+leastHold))
	}
	if n.lastAnswered < look.Began || !look.Runs {
		n.made = series{}
		t.demandAgain(n.Service)
	}
}

func (t *Tracker) replaceLife(n *node, look Look, now int64) {
	if t.phase >= disturbed && look.CleanExits == 0 {
		t.epoch++
		t.noteRestart(n.Service)
	}
	hasCalledBefore := n.firstRequest != 0 && n.firstRequest < look.Began
	if t.phase == idle && hasCalledBefore && look.CleanExits == 0 { // a loop polls once in each process
		t.countAnew(n.Service, look.Began)
	}
	old := n.life
	n.life = life{firstLook: now}
	switch {
	case old.firstRequest >= look.Began: // it came before this look
		n.life.firstRequest = old.firstRequest
	case n.lastAnswered >= look.Began:
		n.life.firstRequest = n.lastAnswered
	}
}

func (l *life) see(now int64, look Look) {
	if look.Listens && look.Runs {
		l.readyAt = cmp.Or(l.readyAt, look.ReadyAt, now)
	}
	if !look.Dormant {
		l.dormantSince = 0
	} else if l.dormantSince == 0 {
		l.dormantSince = now
	}
	if l.firstRequest != 0 && look.LongSleep {
		l.nap = cmp.Or(l.nap, look.Sleep)
	}
	switch {
	case look.Busy:
		l.start = max(l.start, look.Used)
		l.activeUntil = max(l.activeUntil, now)
	case !l.slept && look.Sleep > 0: // later sleeps may be those of a loop
		l.slept = true
		l.start = max(l.start, look.Used+look.Sleep)
		l.activeUntil = max(l.activeUntil, now+int64(look.Sleep))
	}
}

// Note takes a request that has ended. It does not block.
func (t *Tracker) Note(r Request) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.givenUp[r] {
		delete(t.givenUp, r)
		return
	}
	t.note(r)
}

// NoteGivenUp takes a request whose caller has given up, before its connection ends. It does not count again if Note then gets the same.
func (t *Tracker) NoteGivenUp(r Request) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if len(t.givenUp) < mostSignatures {
		t.givenUp[r] = true
	}
	t.note(r)
}

func (t *Tracker) routeOf(r Request) route {
	if r.Opaque {
		return route{t.serviceOf(r.From), t.serviceOf(r.To), anyRequest}
	}
	return route{t.serviceOf(r.From), t.serviceOf(r.To), r.Name}
}

func (t *Tracker) note(r Request) {
	one := signature{t.serviceOf(r.From), t.serviceOf(r.To), r.Name, r.Answer}
	var f *flow
	if one.to != "" {
		f = t.flowOf(t.routeOf(r))
		t.noteCalled(t.nodes[r.To], f, r)
	}
	if f != nil && (one.from != "" || t.phase != idle) { // until then, only the harness calls from outside
		t.noteFlow(f, r)
	}
	if r.StandsFor != "" && t.phase == healed {
		if usual := t.flows[route{one.from, one.to, r.StandsFor}]; usual != nil {
			t.noteFlow(usual, r)
		}
	}
	if one.from != "" {
		t.noteCaller(t.nodes[r.From], one, r, f != nil && f.every > 0)
	} else if r.Writes && r.Answer == Served && t.phase != idle && !t.hasSuite {
		t.tick(writes, r.Ended)
	}
	t.noteWork(one, r)
}

// noteCalled takes a request to a node. f may be nil.
func (t *Tracker) noteCalled(n *node, f *flow, r Request) {
	if t.phase != idle || t.serviceOf(r.From) != "" {
		n.called = true
	}
	if r.Answer == Refused && t.phase >= disturbed {
		t.epoch++
		t.longestRefusal = min(max(t.longestRefusal, r.Took), longestPoll)
	}
	if t.phase != healed || r.Ended < t.healedAt || f == nil { // one that was given up is reported late
		return
	}
	t.noteReply(f, r)
	if r.Answer != Refused {
		n.served++
	}
}

func (t *Tracker) noteCaller(n *node, one signature, r Request, isPoll bool) {
	n.lastRequest = one
	if r.Answer == Refused || (r.Answer == Error && !t.idleRequests[one]) {
		n.lastTrouble = r.Ended
	}
	if r.Answer == Refused {
		return
	}
	n.firstRequest = cmp.Or(n.firstRequest, r.Ended)
	n.life.firstRequest = cmp.Or(n.life.firstRequest, r.Ended)
	n.lastAnswered = r.Ended
	if t.phase == idle {
		t.idleRequests.add(one)
	}
	isJob := r.Answer == Served && !t.idleRequests[one]
	if isJob {
		n.lastJob = r.Ended
	}
	if t.phase == loaded {
		n.calmRequests++
	}
	if t.phase == loaded && isJob {
		n.calmJobs.add(r.Ended)
	}
	if t.phase == healed && r.Answer != Error {
		n.made.add(r.Ended)
	}
	if t.phase == healed && (isJob || isPoll) {
		n.useful.add(r.Ended)
	}
}

// Record returns what the run has shown so far. "skipped" says that time was skipped, so that a late request may only have been due.
func (t *Tracker) Record(skipped bool) Record {
	t.mu.Lock()
	defer t.mu.Unlock()
	record := Record{Services: maps.Clone(t.learned), Disturbed: t.tainted}
	for _, n := range t.all() {
		s, learned := record.Services[n.Service]
		if !learned {
			continue
		}
		if n.blamed && n.stoppedAt > 0 {
			s.LateEnd = n.stoppedAt
		}
		if n.last.Listens {
			s.Loopback = ""
		}
		if n.lateRequest > 0 && !skipped {
			s.LateRequest = n.lateRequest
			record.Early = append(record.Early, n.last.Node)
		}
		if n.MustStay && s.Habit == Stays && t.firstFault != 0 && n.last.Completed > t.firstFault {
			earlier := t.known[n.Service].LateEnd
			s.LateEnd = t.ageAt(n, n.last.Completed)
			record.Left = append(record.Left, Departure{n.last.Node, n.last.Completed, earlier > 0 && t.known[n.Service].outlives(s.Watched)})
		}
		record.Services[n.Service] = s
	}
	return record
}

// ageAt returns for how long a node had run at some moment. A process that was started after a fault may have resumed the work of the first.
func (t *Tracker) ageAt(n *node, when int64) time.Duration {
	age := time.Duration(when - n.last.Began)
	if n.last.Began > t.firstFault {
		age += t.learned[n.Service].Watched
	}
	return age
}

// outlives reports whether a service that was watched for so long has clearly passed the age of its late end.
func (s Service) outlives(watched time.Duration) bool {
	return max(s.Watched, watched) >= s.LateEnd+s.LateEnd/2+leastHold
}

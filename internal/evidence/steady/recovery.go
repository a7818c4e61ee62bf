package steady

import (
	"slices"
	"time"
)

// lull is a time without requests after which none is waited for.
const lull = time.Second

// Lack is a part of the steady state that has not come back.
type Lack struct {
	Node string
	Text string // completes "waited for"; "": nothing is wrong so far, but more must be seen
	// But explains why the system cannot be blamed. The lack is then only a warning.
	But string
	// Unsure means that it may have been work that ends by itself. A run that watches it for longer can tell.
	Unsure bool
	// IsAwaited means that it may still come back in time.
	IsAwaited bool
	// OfProcess means that a process does not last. Otherwise requests are missing.
	OfProcess bool
	// OfWork means that requests are missing which the load should have caused.
	OfWork bool

	flow *flow // that is missing or slow
}

// IsFailure reports whether the system is to blame for the lack once it is no longer awaited.
func (l Lack) IsFailure() bool { return l.Text != "" && l.But == "" }

// Load says what the load is, and whether it still runs.
type Load int

// The kinds of load.
const (
	Ended       Load = iota
	Drivers          // test commands make requests
	Suite            // a suite does, and it will run again in the last checks
	SelfChecked      // it has checks of its own, so only processes count
)

// inquiry is one look at what is missing.
type inquiry struct {
	*Tracker
	now, deadline int64 // the second is the end of the time for recovery
	load          Load

	isLinkBack    map[route]bool     // it has each link that was ever used
	backByName    map[string][]*flow // those that have succeeded twice
	pollsAgain    map[string]bool    // by service
	isLoadMissing bool               // the load no longer makes one of its regular writes
}

// inquire sums up the flows, so that the time of a look grows only with their number.
func (t *Tracker) inquire(now, deadline int64, load Load) inquiry {
	q := inquiry{t, now, deadline, load, map[route]bool{}, map[string][]*flow{}, map[string]bool{}, false}
	for _, f := range t.allFlows {
		q.isLinkBack[f.link()] = q.isLinkBack[f.link()] || f.after.slots > 0
		if f.after.slots >= 2 {
			q.backByName[f.name] = append(q.backByName[f.name], f)
			q.pollsAgain[f.from] = q.pollsAgain[f.from] || f.every > 0
		}
		if f.from == "" && f.writes && f.isDemanded() && f.after.slots == 0 && f.paces[passes].keepsUp() {
			q.isLoadMissing = true
		}
	}
	return q
}

func (q inquiry) hasLink(from, to string) bool {
	_, has := q.isLinkBack[route{from, to, ""}]
	return has
}

// EndFaults says that all faults have ended, the last one at "ended".
func (t *Tracker) EndFaults(now, ended int64) {
	t.BeginFaults(now)
	t.mu.Lock()
	defer t.mu.Unlock()
	t.phase = healed
	t.healedAt = now
	t.epoch++
	t.clockAtHeal = t.clock
	for _, n := range t.nodes {
		n.cleanAtHeal = n.last.CleanExits
	}
	for _, f := range t.allFlows { // polls may have come back before the end of the timeline
		f.latest = slices.DeleteFunc(f.latest, func(one sample) bool { return one.ended <= max(ended, t.firstFault) || f.every == 0 })
		for _, one := range f.latest {
			f.after.add(one.ended)
			f.hasNoError = f.hasNoError || !f.errs
		}
	}
}

// BeginRound says that further faults follow. What has come back must then come back again.
func (t *Tracker) BeginRound(now int64) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.roundBegan = now
	t.phase = disturbed
	t.work = work{}
	t.passesInChecks = 0
	clear(t.replies)
	for _, n := range t.nodes {
		n.round = round{}
		t.demandAgain(n.Service)
	}
	t.demandAgain("")
}

// demandAgain forgets which requests of a service have come back.
func (t *Tracker) demandAgain(service string) {
	for _, f := range t.allFlows {
		if f.from == service {
			f.comeback = comeback{}
		}
	}
}

// Missing returns what has not come back since EndFaults. The time for recovery ends at "deadline".
func (t *Tracker) Missing(now, deadline int64, load Load) (lacks []Lack) {
	t.mu.Lock()
	defer t.mu.Unlock()
	q := t.inquire(now, deadline, load)
	for _, n := range t.all() {
		lacks = append(lacks, q.doesNotLast(n)...)
	}
	if load == SelfChecked {
		return lacks
	}
	for _, n := range t.all() {
		lacks = append(lacks, q.doesNotLoop(n)...)
	}
	lacks = append(lacks, q.refusals()...)
	for _, f := range t.allFlows {
		lacks = append(lacks, q.absence(f)...)
	}
	return lacks
}

// Blame says that the time for some lacks has run out. From then on, only requests that succeed end them, and silence does not.
func (t *Tracker) Blame(lacks []Lack) {
	t.mu.Lock()
	defer t.mu.Unlock()
	isSure := slices.ContainsFunc(lacks, func(l Lack) bool { return l.IsFailure() && !l.Unsure })
	for _, lack := range lacks {
		n := t.nodes[lack.Node]
		n.blamed = n.blamed || lack.IsFailure()
		if lack.IsFailure() && !isSure {
			n.stoppedAt = t.ageAt(n, max(lack.flow.last, n.last.Began)) // an earlier process may have made the request
		}
	}
}

// Warn returns a warning for each node with some of the lacks at the end of a round. Later rounds wait only for those that have come back meanwhile.
func (t *Tracker) Warn(now int64, lacks []Lack) (all []Warning) {
	t.mu.Lock()
	defer t.mu.Unlock()
	var warned []string
	for _, lack := range lacks {
		if lack.IsFailure() && !lack.OfWork && !lack.OfProcess {
			lack.But = "that showed only during the final checks"
		}
		if lack.But == "" || lack.Text == "" {
			continue
		}
		if !slices.Contains(warned, lack.Node) {
			warned = append(warned, lack.Node)
			all = append(all, Warning{When: now, Text: "waited in vain for " + lack.Text + "; but " + lack.But})
		}
		switch f := lack.flow; {
		case f == nil:
			t.getUsedToRefusals(lack.Node)
		case f.after.slots > 0 && !f.getsOnlyErrors():
			f.usual = vigour{}
		case f.every > 0 || f.writes:
			f.excuse()
		default: // a cache is cold after each restart
			f.isDropped = true
		}
	}
	for _, n := range t.all() {
		if t.hasFallenSilent(n) {
			n.calmRequests = 0
			all = append(all, Warning{When: now, Text: n.last.Node + " has made no request since the faults, and only its replicas poll"})
		}
	}
	return all
}

// hasFallenSilent reports whether a replica has made no request since the faults, while another has made many.
func (t *Tracker) hasFallenSilent(n *node) bool {
	makesMany := func(other *node) bool { return other.made.slots > 2*regularSlots }
	return len(t.learned[n.Service].Polls) > 0 && n.calmRequests > 0 && n.made.slots == 0 && n.last.Runs && t.anyReplica(n.Service, makesMany)
}

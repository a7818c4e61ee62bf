package survey

import (
	"maps"
	"slices"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/network/request"
	"whitewater/internal/network/request/trap"
	"whitewater/internal/plan/selector"
)

// Span is a run of the suite that has passed, with the background work after it.
type Span struct{ From, To int64 }

// occurrence is a request that was answered in one of those runs.
type occurrence struct {
	run      int
	sent     int64
	call     int64 // see [request.Record]
	scrutiny scrutiny
	isEmpty  bool
	isEffect bool
	// isRejected means that it got an error. It gets no fault, but a trap counts it.
	isRejected bool
	writes     request.Names // see [request.Record]
}

// has reports whether a fault that demands some writes is meant for the occurrence.
func (o occurrence) has(writes request.Names) bool {
	return writes == "" || writes == o.writes || (writes == listed.AnyWrite && o.isEffect)
}

func (o occurrence) isAimedAt(a request.Aim, writes request.Names, finds bool) bool {
	takesAnyReply := !finds && !a.Empty
	return o.has(writes) && (takesAnyReply || o.isEmpty == a.Empty)
}

// matters is false for an occurrence of an effect that has found no work.
func (u *usage) matters(o occurrence, a request.Aim) bool {
	isIdle := u.effects > 0 && o.isEmpty && (!o.isEffect || u.polls > 0)
	return a.Empty || u.isVoid() || !isIdle
}

// FollowCalls makes the survey learn the sites from some runs of the suite, beside which no other load has run. It must come before Add.
func (s *Survey) FollowCalls(runs []Span) {
	s.runs = runs
	s.calls = map[int64]string{}
	s.times = map[string][]int{}
	s.reads = map[string]bool{}
	s.words = map[int64][]int{}
}

// HasSites reports whether it has any such runs.
func (s *Survey) HasSites() bool { return len(s.runs) > 0 }

// runAt returns -1 if a moment lies in none of them.
func (s *Survey) runAt(when int64) int {
	return slices.IndexFunc(s.runs, func(run Span) bool { return run.From <= when && when < run.To })
}

func (s *Survey) noteCall(one route, u *usage, r request.Record, p request.Purpose) {
	run := s.runAt(r.Sent)
	if run < 0 {
		return
	}
	if one.from == selector.Clients {
		s.calls[r.Sent] = r.Name
		s.countCall(r.Name, run)
		s.reads[r.Name] = !p.MayWrite && !p.Commits
		s.words[r.Sent] = r.Words
	}
	if r.Outcome == request.OK || r.Outcome == request.Error {
		u.occurrences = append(u.occurrences, occurrence{
			run: run, sent: r.Sent, call: r.Call, writes: writesOf(r),
			isEmpty: r.Status == request.Empty, isEffect: r.Change == request.Committed, isRejected: r.Outcome == request.Error,
		})
	}
}

// nameOf returns the name of a call as a site has it.
func (s *Survey) nameOf(call int64) string {
	if call == request.NoCall {
		return trap.Background
	}
	return s.calls[call]
}

// timesByCall returns how often each run has had some occurrences, at least. The key "" stands for calls that cannot be told apart.
func (s *Survey) timesByCall(all []occurrence, counts func(occurrence) bool) map[string]int {
	byRun := map[string][]int{}
	for _, o := range all {
		name := s.nameOf(o.call)
		if byRun[name] == nil {
			byRun[name] = make([]int, len(s.runs))
		}
		if counts(o) && !o.isRejected {
			byRun[name][o.run]++
		}
	}
	times := map[string]int{}
	for name, each := range byRun {
		if least := slices.Min(each); least > 0 {
			times[name] = least
		}
	}
	return times
}

// timesInFirst returns how many of some occurrences the first call of a name has had.
func (s *Survey) timesInFirst(name string, all []occurrence, counts func(occurrence) bool) (n int) {
	var first occurrence
	for _, o := range all {
		isOfFirst := n == 0 || (o.call == first.call && o.run == first.run) // see [Reach.untangle]
		if s.calls[o.call] == name && counts(o) && !o.isRejected && isOfFirst {
			first = o
			n++
		}
	}
	return n
}

// sitesAt returns at least one site for a fault at a request.
func (l *lister) sitesAt(a request.Aim, writes request.Names) (sites []listed.Site) {
	u := l.Survey.routes[routeOf(a)]
	finds := u.awaitsValue(a)
	isAtEmpty := a.Empty || u.isVoid()
	isMatched := func(o occurrence) bool { return o.isAimedAt(a, writes, finds) }
	matters := func(o occurrence) bool { return isMatched(o) && u.matters(o, a) }
	matched, mattering := l.Survey.timesByCall(u.occurrences, isMatched), l.Survey.timesByCall(u.occurrences, matters)
	for _, call := range slices.Sorted(maps.Keys(mattering)) {
		site := listed.Site{Request: a.Name, Call: call, Times: matched[call], Finds: finds, IsSample: call == ""}
		if site.IsInCall() {
			site.InCall = l.Survey.timesInFirst(call, u.occurrences, isMatched)
		}
		if call == trap.Background { // the others are polls
			site.Times = mattering[call]
		}
		if isAtEmpty && u.emptyEffects > 0 && u.polls > 0 { // an idle worker's polls are all alike
			site.Times = 1
			site.InCall = 0
		}
		sites = append(sites, site)
	}
	if len(sites) == 0 {
		served := slices.DeleteFunc(slices.Clone(u.occurrences), func(o occurrence) bool { return o.isRejected })
		return []listed.Site{{Request: a.Name, Times: max(1, len(served)/len(l.Survey.runs)), Finds: finds}}
	}
	if len(sites) == 1 && sites[0].Call == trap.Background { // a job may fall within a call
		sites[0].Call = ""
	}
	l.Survey.sortByScrutiny(sites, u.occurrences, matters)
	if u.namesNoData { // no test can notice that a pool has hidden the failure of its ping
		sites[0].Times = 1
		return sites[:1]
	}
	return sites
}

// sitesOf returns none for a fault that is no attempt.
func (l *lister) sitesOf(i listed.Fault) []listed.Site {
	switch {
	case len(l.Survey.runs) == 0, i.Kind.Is(listed.Migration, listed.StartAlone, listed.LongPause):
		return nil
	case i.Kind.Is(listed.Kill, listed.Restart, listed.Power, listed.Idle, listed.Forgotten):
		return []listed.Site{{Times: 1}}
	case i.After != nil, i.Kind.Is(listed.Series, listed.Held, listed.Paused):
		return []listed.Site{{Request: i.Aim.Name, Times: 1, Finds: i.Finds}}
	}
	sites := l.sitesAt(i.Aim, i.Writes)
	if i.IsAtVariant() && len(sites) > 1 {
		shared := l.Survey.sharedCalls(l.Survey.routes[routeOf(i.Aim)], i.Writes)
		sites = slices.DeleteFunc(sites, func(s listed.Site) bool { return shared[s.Call] == 0 })
	}
	for _, other := range l.othersFor(i) {
		sites = append(sites, l.sitesAt(other.aim(i.Aim.Then), i.Writes)...)
	}
	isAtEach := isAtEachSite(i)
	for n := range sites {
		sites[n].IsSpare = n > 0 && !isAtEach
		if !isAtEach || i.Kind == listed.OnLink {
			sites[n].InCall = 0
		}
	}
	return sites
}

// isAtEachSite reports whether a fault is about the code that makes its request, and not about the client library.
func isAtEachSite(i listed.Fault) bool {
	isErrorOfRead := i.Kind == listed.OnLink && i.Subject != listed.OfConnections
	return i.Kind.Is(listed.NotDone, listed.LostReply) || isErrorOfRead || (i.Kind == listed.OnLink && i.Aim.Then == request.Abort)
}

// othersFor returns the further requests of a link at which its deadlock, or its late reply to a write, is tried. Each handler has its own retry.
func (l *lister) othersFor(i listed.Fault) (others []route) {
	own := routeOf(i.Aim)
	isEffect := func(one route) bool { return l.recurs(one, l.Survey.routes[one].effects) }
	for _, one := range l.routes {
		isLateWrite := i.Aim.Then == request.LateReply && isEffect(own) && isEffect(one) && !l.Survey.routes[one].mayBeIdle()
		isDeadlock := i.Aim.Then == request.Abort && l.recurs(one, l.Survey.routes[one].served)
		isNeighbour := one != own && one.link == own.link
		if isNeighbour && l.allowed[one.aim(i.Aim.Then)] && (isLateWrite || isDeadlock) {
			others = append(others, one)
		}
	}
	return others
}

// timesInEachRun returns how often the runs of the suite make a request, at least.
func (s *Survey) timesInEachRun(one route) (sum int) {
	for _, n := range s.timesByCall(s.routes[one].occurrences, func(o occurrence) bool { return !o.isEmpty }) {
		sum += n
	}
	return sum
}

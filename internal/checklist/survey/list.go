package survey

import (
	"cmp"
	"slices"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/check"
	"whitewater/internal/network/request"
	"whitewater/internal/plan/selector"
	"whitewater/internal/system"
)

const (
	// leastSeen is how often the load must have caused a request until the list has faults at it.
	leastSeen = 2
	// seriesLength exceeds the size of most pools of connections.
	seriesLength = 32
	// raceTries is how often a fault is made whose outcome depends on what others do at that moment.
	raceTries = 3
)

// Choices has the names for --faults that a list can have.
const Choices = "kill, pause, power, request, stop; at requests: lose, lose-reply, close, close-reply, cut-reply, error, throttle, abort, " +
	"hold-reply, late, late-reply, dead, kill-caller, kill-callee, pause-caller, close-idle, reset-idle, forget"

// Source is what a list is made from.
type Source struct {
	Repertoire repertoire.Repertoire // says which faults the user allows, and which the system must survive
	Survey     *Survey
	Reach      *Reach // nil: each attempt runs the whole suite
	Totals     request.Summary
	Completed  []string // the services that have ended by themselves
	// Since is when the last pass of the load began. A request that was not made since then belongs to no pass. Without passes, it is 0.
	Since  int64
	Passes int // of the suite that have ended in that run
	// WithForgotten adds forgotten connections even if the user has not asked for them. They then only give warnings.
	WithForgotten bool
}

// lister collects the faults of a source.
type lister struct {
	Source
	sys      *system.System
	routes   []route
	links    []link
	allowed  map[request.Aim]bool
	items    []listed.Fault
	isListed map[string]bool // by the names of those at requests
}

func newLister(s Source) *lister {
	l := &lister{Source: s, sys: s.Repertoire.System, routes: s.Survey.sortedRoutes(), links: s.Survey.links(), allowed: map[request.Aim]bool{}}
	l.isListed = map[string]bool{}
	d := s.Repertoire
	if s.WithForgotten {
		d.Asked = append(slices.Clone(d.Asked), request.Forget)
	}
	totals := s.Totals
	totals.Resting = slices.Clone(totals.Resting)
	for _, t := range totals.Totals { // while the load rests, more connections are idle
		totals.Resting = append(totals.Resting, request.Kind{From: t.From, To: t.To, Name: request.AnyName})
	}
	for _, a := range d.Aims(totals, s.Completed) {
		l.allowed[a] = true
		if u := s.Survey.routes[routeOf(a)]; u != nil && u.isVoid() {
			a.Empty = false
			l.allowed[a] = true
		}
	}
	return l
}

// List returns the distinct faults of a system, and the effects that were too rare to aim at.
func List(s Source) (items []listed.Fault, rare []string) {
	hasPasses := s.Since != 0
	s.Since = cmp.Or(s.Since, s.Survey.middleOfLoad())
	l := newLister(s)
	if hasPasses {
		l.routes = s.Survey.withoutValues(l.routes, s.Since, 1)
	}
	for _, one := range l.links {
		l.addLink(one)
	}
	for _, role := range l.sys.Roles {
		l.addService(role)
		l.addMigration(role.Name)
	}
	for _, one := range l.routes {
		for _, name := range l.rareAt(one) {
			rare = append(rare, one.String()+": "+name)
		}
	}
	slices.Sort(rare)
	s.Survey.keepWordsOf(s.Survey)
	return l.withPicks(), slices.Compact(rare)
}

// rareAt names the effect of a route if it is too rare, or else the writes that it commits too rarely.
func (l *lister) rareAt(one route) []string {
	u := l.Survey.routes[one]
	lostReply := one.aim(request.LoseReply)
	lostReply.Empty = u.emptyEffects > 0
	isAllowed := func(then request.Action) bool { return l.allowed[one.aim(then)] }
	wouldBeTried := l.allowed[lostReply] || slices.ContainsFunc([]request.Action{request.Lose, request.Close, request.KillCaller}, isAllowed)
	switch {
	case !u.isEffectOfLoad(), !wouldBeTried:
		return nil
	case !l.recurs(one, cmp.Or(u.effects-u.emptyEffects, u.effects)): // a pop needs jobs, however often it has found none
		return []string{one.name}
	}
	return l.rareWrites(one, u).All()
}

// Retargeted returns a fault of a link that has met nothing in a run. Any request can stand for its link, so it now aims at one that was
// still made late in that run.
func Retargeted(s Source, missed listed.Fault) listed.Fault {
	s.Since = 0
	latest, _ := List(s)
	if at := slices.IndexFunc(latest, func(other listed.Fault) bool { return other.Name() == missed.Name() }); at >= 0 {
		missed.Aim = latest[at].Aim
		missed.After = latest[at].After
		missed.Finds = latest[at].Finds
	}
	return missed
}

func (l *lister) recurs(one route, times int) bool {
	return times >= leastSeen && l.Survey.routes[one].last >= l.Since
}

// add adds a fault at a request if that is possible and fair. It reports whether it has.
func (l *lister) add(i listed.Fault) bool {
	plain := i.Aim
	plain.Times = 0
	if !l.allowed[plain] {
		return false
	}
	one := routeOf(i.Aim)
	i.Place = one.link.String()
	i.Subject = cmp.Or(i.Subject, one.name)
	i.IsAtFixture = one.from == selector.Clients && l.isStore(one.to)
	if u := l.Survey.routes[one]; u != nil && !i.Aim.FirstStart {
		i.Finds = u.awaitsValue(i.Aim)
		if l.Passes > 0 {
			i.PerPass = (u.served + l.Passes/2) / l.Passes
		}
	}
	if i.Aim.Then.Halts() {
		i.Service = i.Aim.Then.Victim(one.from, one.to)
	}
	if !l.isListed[i.Name()] {
		l.isListed[i.Name()] = true
		i.Sites = l.sitesOf(i)
		l.items = append(l.items, i)
	}
	return true
}

func (l *lister) addLink(on link) {
	var all, effects, reads []route
	for _, one := range l.routes {
		u := l.Survey.routes[one]
		if one.link != on || u.last < l.Since {
			continue
		}
		all = append(all, one)
		isEffect := l.recurs(one, u.effects)
		if isEffect {
			l.addEffect(one, u)
		}
		if isEffect && !u.mayBeIdle() {
			effects = append(effects, one)
		}
		mayOnlyRead := !isEffect || u.isVoid() || u.found > 0
		if mayOnlyRead && l.recurs(one, u.found+u.empty) {
			reads = append(reads, one)
			l.addDecision(one, u)
		}
	}
	if on.from == selector.Clients || len(effects)+len(reads) == 0 {
		return
	}
	l.byFrequency(effects, func(u *usage) int { return u.effects })
	l.byFrequency(reads, func(u *usage) int { return 2*u.found + min(u.empty, 1) })
	reads = l.preferData(reads)
	l.addWays(effects, " at a write", request.CloseReply)
	l.addWays(reads, " at a read", request.Lose, request.Close)
	l.addReadErrors(reads)
	l.addFirst(slices.Concat(effects, reads), listed.Fault{Kind: listed.OnLink, Title: "rate limit", Aim: request.Aim{Then: request.Throttle}})
	l.addFirst(all, listed.Fault{Kind: listed.OnLink, Title: "deadlock", Aim: request.Aim{Then: request.Abort}})
	l.addFirst(all, listed.Fault{Kind: listed.Series, Title: "many deadlocks", Aim: request.Aim{Then: request.Abort, Times: seriesLength}, IsOptional: true})
	l.addDeadlocks(all)
	l.addLateLogin(on, slices.Concat(reads, effects))
	l.addHangs(on, effects, reads)
}

// byFrequency sorts routes so that the most frequent is first. Counts of the same size are equal, so that chance seldom changes the order.
func (l *lister) byFrequency(routes []route, count func(*usage) int) {
	size := func(one route) (digits int) {
		n := count(l.Survey.routes[one])
		if len(l.Survey.runs) > 0 { // however many runs the survey has seen
			n = l.Survey.timesInEachRun(one)
		}
		for ; n > 0; n /= 3 {
			digits++
		}
		return digits
	}
	slices.SortStableFunc(routes, func(a, b route) int { return cmp.Compare(size(b), size(a)) })
}

func (l *lister) addEffect(one route, u *usage) {
	isPop := u.empty > 0 && !u.isVoid() && u.found == 0 // its caller then holds a job
	row := listed.Fault{IsOptional: u.mayBeIdle()}
	if u.lookalikes > 0 {
		row.Writes = listed.AnyWrite
	}
	l.addBreaks(one, row)
	if u.emptyEffects >= leastSeen && !u.isVoid() {
		empty := with(row, listed.LostReply, "empty reply lost", one.aim(request.LoseReply))
		empty.Aim.Empty = true
		empty.IsOptional = true
		l.add(empty)
	}
	crash := with(row, listed.Crash, "caller crashes", one.aim(request.KillCaller))
	if isPop && l.isCalled(one.from) { // the process may die before it has acknowledged that job
		crash.Tries = raceTries
	}
	if !l.add(crash) && !l.allowed[one.aim(request.Lose)] { // the caller is a test
		l.add(with(row, listed.Crash, "server crashes", one.aim(request.KillCallee)))
	}
	if isPop && l.Repertoire.Skips() {
		l.add(listed.Fault{Kind: listed.LongPause, Title: "caller sleeps long", Aim: one.aim(request.PauseCaller)})
	}
	l.addVariants(one, u)
}

// addBreaks adds the faults that each site of an effect gets. "row" has what they share.
func (l *lister) addBreaks(one route, row listed.Fault) {
	l.add(with(row, listed.NotDone, "not done", one.aim(request.Lose)))
	l.add(with(row, listed.NotDone, "closed", one.aim(request.Close)))
	if !row.IsAtVariant() {
		l.addInside(one)
	}
	l.add(with(row, listed.LostReply, "reply lost", one.aim(request.LoseReply)))
}

func with(i listed.Fault, kind listed.Kind, title string, aim request.Aim) listed.Fault {
	i.Kind = kind
	i.Title = title
	i.Aim = aim
	return i
}

func (l *lister) isCalled(service string) bool {
	return slices.ContainsFunc(l.links, func(one link) bool { return one.to == service })
}

// isStore reports whether a service keeps data, is used by another one, and calls no other. A job that has completed only sets things up.
func (l *lister) isStore(service string) bool {
	isUse := func(one link) bool {
		return one.to == service && one.from != service && one.from != selector.Clients && !slices.Contains(l.Completed, one.from)
	}
	isCall := func(one link) bool { return one.from == service && one.to != service }
	return l.sys.Roles.Named(service).HasData() && slices.ContainsFunc(l.links, isUse) && !slices.ContainsFunc(l.links, isCall)
}

// addDecision adds the faults at a read by which its caller decides to write. What it has read can go stale.
func (l *lister) addDecision(one route, u *usage) {
	decides := func(thenWrote, all int) bool { return thenWrote > 0 && 2*thenWrote >= all }
	if decides(u.emptyThenWrote, u.empty) {
		aim := one.aim(request.HoldReply)
		aim.Empty = true
		isOver := u.lastEmpty < l.Since // the first pass has created what was missing
		l.add(listed.Fault{Kind: listed.Held, Title: "empty reply held", Aim: aim, Tries: raceTries, IsOptional: u.emptyThenWrote < leastSeen || isOver})
	}
	isRare := u.foundThenWrote < leastSeen
	if decides(u.foundThenWrote, u.found) {
		l.add(listed.Fault{Kind: listed.Held, Title: "reply held", Aim: one.aim(request.HoldReply), IsOptional: isRare})
	}
	if !decides(u.aloneThenWrote, u.found) {
		return
	}
	if l.sys.Roles.Named(one.from).Size() > 1 {
		l.add(listed.Fault{Kind: listed.Paused, Title: "caller paused", Aim: one.aim(request.PauseCaller), IsOptional: isRare})
	}
	if l.Repertoire.Skips() {
		l.add(listed.Fault{Kind: listed.LongPause, Title: "caller sleeps long", Aim: one.aim(request.PauseCaller), IsOptional: isRare})
	}
}

// addFirst adds a fault of a link at the first of some routes that allows it.
func (l *lister) addFirst(routes []route, i listed.Fault) {
	i.Subject = listed.OfConnections
	for _, one := range routes {
		i.Aim.From = one.from
		i.Aim.To = one.to
		i.Aim.Name = one.name
		if l.add(i) {
			return
		}
		i.Aim.Empty = true // it may never find anything
		if i.Aim.Then.AtReply() && l.add(i) {
			return
		}
		i.Aim.Empty = false
	}
}

// addWays adds the ways in which a connection can break. They matter to the client library, so one request stands for all.
func (l *lister) addWays(routes []route, where string, more ...request.Action) {
	names := map[request.Action]string{
		request.Lose: "reset", request.Close: "closed", request.CloseReply: "closed before the reply", request.Refuse: "error", request.CutReply: "reply cut short",
	}
	for _, then := range append(more, request.Refuse, request.CutReply) {
		l.addFirst(routes, listed.Fault{Kind: listed.OnLink, Title: names[then] + where, Aim: request.Aim{Then: then}})
	}
	l.addFirst(routes, listed.Fault{Kind: listed.Series, Title: "many resets" + where, Aim: request.Aim{Then: request.Lose, Times: seriesLength}, IsOptional: true})
	l.addFirst(routes, listed.Fault{Kind: listed.Late, Title: "late request" + where, Aim: request.Aim{Then: request.Late}})
	l.addFirst(routes, listed.Fault{Kind: listed.Late, Title: "late reply" + where, Aim: request.Aim{Then: request.LateReply}})
}

// addLateLogin keeps a server slow for the caller's next attempt, which begins on a new connection.
func (l *lister) addLateLogin(on link, routes []route) {
	greeting, hasOne := l.Survey.greetings[on]
	first := routes[0].aim(request.Late)
	if hasOne && l.allowed[first] {
		l.allowed[greeting.aim(request.LateReply)] = l.allowed[routes[0].aim(request.LateReply)] // it may have been seen only in the start
		l.add(listed.Fault{
			Kind: listed.LateLogin, Subject: listed.OfConnections, Title: "late request, late login", Aim: greeting.aim(request.LateReply), After: &first,
			IsOptional: true, NeedsOneClient: !system.HasSuite(l.sys),
		})
	}
}

func (l *lister) addHangs(on link, effects, reads []route) {
	l.addFirst(effects, listed.Fault{Kind: listed.Dead, Title: "dead at a write", Aim: request.Aim{Then: request.LeaveDead}})
	l.addFirst(reads, listed.Fault{Kind: listed.Dead, Title: "dead at a read", Aim: request.Aim{Then: request.LeaveDead}})
	anyIdle := route{on, request.AnyName}
	l.add(listed.Fault{Kind: listed.Idle, Subject: listed.OfConnections, Title: "closed while idle", Aim: anyIdle.aim(request.CloseIdle), IsOptional: true})
	l.add(listed.Fault{Kind: listed.Idle, Subject: listed.OfConnections, Title: "reset while idle", Aim: anyIdle.aim(request.ResetIdle), IsOptional: true})
	isUnasked := !l.Repertoire.Draws(request.Forget)
	l.add(listed.Fault{Kind: listed.Forgotten, Subject: listed.OfConnections, Title: "forgotten", Aim: anyIdle.aim(request.Forget), IsOptional: true, OnlyWarns: isUnasked})
}

func (l *lister) addService(role system.Role) {
	if !role.IsExposed() || slices.Contains(l.Completed, role.Name) || !l.sys.Has(system.Disk) {
		return
	}
	add := func(needs string, i listed.Fault) {
		i.Place = role.Name
		i.Subject = listed.OfService
		i.Service = role.Name
		if l.Repertoire.Has(needs) {
			i.Sites = l.sitesOf(i)
			l.items = append(l.items, i)
		}
	}
	add(check.FaultKill, listed.Fault{Kind: listed.Kill, Title: "crash"})
	add(check.FaultStop, listed.Fault{Kind: listed.Restart, Title: "restart"})
	if role.HasData() {
		add(check.FaultPower, listed.Fault{Kind: listed.Power, Title: "power loss", IsOptional: true})
	}
	// Without a restart policy, a service is started only by somebody who waits for its dependencies.
	mayStartAlone := role.IsSupervised() && l.Repertoire.Has(check.FaultKill)
	for _, one := range l.links {
		isDependency := one.from == role.Name && one.to != role.Name
		if mayStartAlone && isDependency && l.sys.Roles.Named(one.to).IsExposed() {
			add(check.FaultPartition, listed.Fault{Kind: listed.StartAlone, Title: "start without " + one.to, Away: one.to, IsOptional: true})
		}
	}
}

// addMigration adds a crash after the first, a middle and the last effect that a service makes only in its start.
func (l *lister) addMigration(service string) {
	effects := slices.DeleteFunc(slices.Clone(l.Survey.ofStart[service]), func(one route) bool { return l.recurs(one, l.Survey.routes[one].effects) })
	var chosen []int
	for _, c := range []struct {
		at    int
		fault string
	}{{len(effects) / 2, "crash in the middle"}, {0, "crash at the beginning"}, {len(effects) - 1, "crash at the end"}} {
		if len(effects) == 0 || slices.Contains(chosen, c.at) {
			continue
		}
		chosen = append(chosen, c.at)
		one := effects[c.at]
		i := listed.Fault{Kind: listed.Migration, Subject: listed.OfFirstStart, Title: c.fault, Aim: one.aim(request.KillCaller), IsOptional: true}
		i.Aim.FirstStart = true
		for _, earlier := range effects[:c.at+1] {
			if earlier == one {
				i.Nth++
			}
		}
		l.add(i)
	}
}

// middleOfLoad returns the moment by which the tests had run for half of their time; 0 without any.
func (s *Survey) middleOfLoad() int64 {
	var first, last int64
	for one, u := range s.routes {
		if one.from == selector.Clients && u.first != 0 {
			first = min(cmp.Or(first, u.first), u.first)
			last = max(last, u.last)
		}
	}
	return first + (last-first)/2
}

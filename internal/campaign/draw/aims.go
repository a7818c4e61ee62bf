package draw

import (
	"cmp"
	"slices"

	"whitewater/internal/network/request"
	"whitewater/internal/network/request/protocols"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
)

// Aim is an action at a kind of request, and what a hunt has done with it.
type Aim struct {
	request.Aim
	Planned, Hit int  // so often
	Outlasted    int  // so many plans have let it last for the longest time-out
	Writes       bool // its request may change something
	BroughtOut   bool // its request was first seen after a fault
}

// lateness puts the writes of the load first, then what faults bring out, and reads last.
func (a Aim) lateness() float64 {
	switch {
	case a.BroughtOut:
		return 0.2
	case a.Writes, a.Then.WhileIdle():
		return 0
	}
	return 0.4
}

// Writes returns the kinds of requests whose names say that they may change something, as aims without an action.
func (d Drawer) Writes(totals []request.Total) map[request.Aim]bool {
	all := map[request.Aim]bool{}
	for _, t := range totals {
		if !t.IsTurn() && protocols.Purpose(t.Kind).MayWrite { // any turn may write
			all[d.aimAt(t.Kind, "")] = true
		}
	}
	return all
}

// wear says how little news an aim promises. One that plans have waited for in vain wears, too, but more slowly.
func (a Aim) wear() float64 { return float64(a.Planned)/4 + float64(2*a.Hit) }

// Aims returns the actions that the system must survive at the requests of a run. "completed" is as in [Known].
func (d Drawer) Aims(seen request.Summary, completed []string) (all []request.Aim) {
	if d.whyNot(atRequests()) != "" {
		return nil
	}
	isJob := func(service string) bool {
		return d.System.Roles.Named(service).Once || slices.Contains(completed, service)
	}
	limited := d.rateLimited(seen.Totals)
	for _, t := range seen.Totals {
		purpose := protocols.Purpose(t.Kind)
		a := d.aimAt(t.Kind, "")
		for _, then := range request.Actions() {
			a.Then = then
			haltsJob := then.Is(request.KillCallee, request.PauseCallee) && isJob(a.To)
			isNoticedLate := then == request.LeaveDead && purpose.HasHeartbeat && !d.promisesToNotice()
			inventsLimit := then == request.Throttle && !limited[a.To] && !d.isAsked(then)
			if isPossible(t, purpose, then) && d.isFair(a) && !haltsJob && !isNoticedLate && !inventsLimit {
				all = append(all, d.occasions(a, t, isJob(a.From))...)
			}
		}
	}
	for _, k := range seen.Resting {
		a := d.aimAt(k, "")
		a.Resting = k.Name != request.AnyName
		for _, then := range request.Actions() {
			a.Then = then
			if then.WhileIdle() && d.isFair(a) && !isJob(a.From) {
				all = append(all, a)
			}
		}
	}
	return all
}

// rateLimited returns the services that were seen to have a rate limit.
func (d Drawer) rateLimited(totals []request.Total) map[string]bool {
	services := map[string]bool{}
	for _, t := range totals {
		if t.RateLimited {
			services[stage.ServiceOf(d.System, t.To)] = true
		}
	}
	return services
}

func (d Drawer) aimAt(k request.Kind, then request.Action) request.Aim {
	return request.Aim{From: stage.ServiceOf(d.System, k.From), To: stage.ServiceOf(d.System, k.To), Name: k.Name, Then: then}
}

// isPossible reports whether an action can hit the requests of a kind.
func isPossible(t request.Total, purpose request.Purpose, then request.Action) bool {
	switch {
	case t.Protocol == "", then.WhileIdle():
		return false
	case then.Answers(), then == request.CutReply:
		return slices.Contains(t.Allows, then)
	case purpose.ByServer:
		return then.AtReply() && then != request.LateReply // nobody gives up waiting for it
	case purpose.OneWay:
		return !then.AtReply() && then != request.Late
	}
	return true
}

// occasions returns an aim for each situation in which its request was seen.
func (d Drawer) occasions(a request.Aim, t request.Total, byJob bool) (all []request.Aim) {
	isSeen := t.Timeline.Others > 0 || (t.Timeline.Empty > 0 && !a.Then.AtReply())
	if !byJob && isSeen {
		all = append(all, a)
	}
	if !byJob && mattersIfEmpty(a.Then, t.Timeline) {
		empty := a
		empty.Empty = true
		all = append(all, empty)
	}
	if t.Start != (request.Served{}) && d.repeatsStart(a.From) && a.Then.Is(request.Lose, request.LoseReply, request.Refuse, request.KillCaller) {
		a.FirstStart = true
		all = append(all, a)
	}
	return all
}

// mattersIfEmpty reports whether an action is worth trying at a reply without a value.
func mattersIfEmpty(then request.Action, served request.Served) bool {
	switch then {
	case request.HoldReply, request.LateReply, request.LeaveDead: // the caller holds nothing, but may rely on that answer, or wait for it
		return served.Empty > 0
	case request.LoseReply:
		return served.EmptyEffects > 0
	case request.CloseReply, request.CutReply, request.KillCaller, request.KillCallee:
		return served.EmptyEffects > 0 && served.Others == 0
	}
	return false
}

// repeatsStart reports whether a service must cope with a failed request in its first start. Nobody runs a failed command of init or
// post_start again, and the switch cannot tell its requests from those of the service.
func (d Drawer) repeatsStart(service string) bool {
	role := d.System.Roles.Named(service)
	return service != selector.Clients && !role.Spared && len(d.System.Init)+len(role.Init)+len(role.PostStart) == 0
}

// sharesStack reports whether a node of a service has its network stack in common with another.
func (d Drawer) sharesStack(service string) bool {
	for i := range d.System.Nodes {
		if d.System.Roles.Of(i).Name == service && d.System.SharesStack(i) {
			return true
		}
	}
	return false
}

// isFair reports whether the user has let faults do that. Clients and spared callers are not under test, so they only lose replies: the
// system must cope with their retries.
func (d Drawer) isFair(a request.Aim) bool {
	sys := d.System
	tested := func(service string) bool { return service != selector.Clients && !sys.Roles.Named(service).Spared }
	switch {
	case !d.Draws(a.Then):
		return false
	case a.To == selector.Clients, a.From == selector.Clients && !sys.Has(system.ClientFaults):
		return false
	case !tested(a.From) && (!tested(a.To) || !a.Then.Is(request.LoseReply, request.KillCallee)):
		return false
	case sys.NeedsMajority && a.From != selector.Clients: // several at once could leave no majority
		return false
	case !a.Then.Halts():
		return !a.Then.Answers() || tested(a.To)
	case sys.NeedsMajority || !tested(a.Then.Victim(a.From, a.To)):
		return false
	case d.sharesStack(a.Then.Victim(a.From, a.To)): // the request may be that of another node
		return false
	}
	return !a.Then.Kills() || sys.Has(system.Disk)
}

// promisesToNotice reports whether the user has said how long the system may take to notice a broken connection.
// Without that, a dead connection of AMQP is not tried, because its heartbeat notices it only after minutes.
func (d Drawer) promisesToNotice() bool { return d.System.PromisesTime() || d.Skips() }

// leastWorn returns up to so many of the aims that have a property, the most promising first. Among those that are equally worn, it
// prefers an action that their two services have met least: all their requests probably pass the same client.
func leastWorn(d stage.Dice, all []Aim, most int, has func(Aim) bool) (chosen []Aim) {
	type candidate struct {
		Aim
		cost float64
	}
	linkOf := func(a Aim) request.Aim {
		return request.Aim{From: a.From, To: a.To, Then: a.Then, FirstStart: a.FirstStart}
	}
	met, kinds := map[request.Aim]float64{}, kindsOf(all)
	var left []candidate
	for _, a := range all {
		met[linkOf(a)] += float64(a.Hit)
		if has(a) {
			left = append(left, candidate{a, a.wear() + a.lateness() + kinds.dullness(a.Aim) + d.Float64()/10})
		}
	}
	cost := func(c candidate) float64 { return c.cost - 0.5/(1+met[linkOf(c.Aim)]) }
	for len(chosen) < most && len(left) > 0 {
		best := slices.MinFunc(left, func(a, b candidate) int { return cmp.Compare(cost(a), cost(b)) })
		left = slices.DeleteFunc(left, func(c candidate) bool { return c == best })
		chosen = append(chosen, best.Aim)
		met[linkOf(best.Aim)]++
	}
	return chosen
}

// kinds is the set of aims without their actions.
type kinds map[request.Aim]bool

func kindsOf(all []Aim) kinds {
	k := kinds{}
	for _, a := range all {
		a.Then = ""
		k[a.Aim] = true
	}
	return k
}

// canBeEmpty reports whether the request of an aim sometimes finds nothing. Its caller then probably decides something by the reply.
func (k kinds) canBeEmpty(a request.Aim) bool {
	return k[request.Aim{From: a.From, To: a.To, Name: a.Name, Empty: true}]
}

// dullness orders the aims that are equally worn, from 0 to 1.
func (k kinds) dullness(a request.Aim) float64 {
	switch {
	case a.FirstStart && k[request.Aim{From: a.From, To: a.To, Name: a.Name}]: // it is ordinary work, which has only begun early
		return 0.9
	case a.Then.Is(request.KillCallee, request.PauseCallee, request.Hold): // random faults do much the same
		return 0.9
	case a.Then.Is(request.PauseCaller, request.HoldReply) && !k.canBeEmpty(a): // these matter if a decision goes stale
		return 0.6
	case a.Then.Is(request.Close, request.Throttle, request.ResetIdle): // most callers handle them like lose, error and close-idle
		return 0.5
	case a.Then == request.Late: // a caller without a time-out would wait here for long, and meet no other fault
		return 0.4
	case a.Then == request.LateReply:
		return 0.12
	}
	return 0
}

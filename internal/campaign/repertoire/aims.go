package repertoire

import (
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

// Writes returns the kinds of requests whose names say that they may change something, as aims without an action.
func (r Repertoire) Writes(totals []request.Total) map[request.Aim]bool {
	all := map[request.Aim]bool{}
	for _, t := range totals {
		if !t.IsTurn() && protocols.Purpose(t.Kind).MayWrite { // any turn may write
			all[r.aimAt(t.Kind, "")] = true
		}
	}
	return all
}

// Aims returns the actions that the system must survive at the requests of a run. The "completed" services exit when their work is done.
func (r Repertoire) Aims(seen request.Summary, completed []string) (all []request.Aim) {
	if r.WhyNot(AtRequests(), Setting{}) != "" {
		return nil
	}
	isJob := func(service string) bool {
		return r.System.Roles.Named(service).Once || slices.Contains(completed, service)
	}
	limited := r.rateLimited(seen.Totals)
	for _, t := range seen.Totals {
		purpose := protocols.Purpose(t.Kind)
		a := r.aimAt(t.Kind, "")
		for _, then := range request.Actions() {
			a.Then = then
			haltsJob := then.Is(request.KillCallee, request.PauseCallee) && isJob(a.To)
			isNoticedLate := then == request.LeaveDead && purpose.HasHeartbeat && !r.promisesToNotice()
			inventsLimit := then == request.Throttle && !limited[a.To] && !r.isAsked(then)
			if isPossible(t, purpose, then) && r.isFair(a) && !haltsJob && !isNoticedLate && !inventsLimit {
				all = append(all, r.occasions(a, t, isJob(a.From))...)
			}
		}
	}
	for _, k := range seen.Resting {
		a := r.aimAt(k, "")
		a.Resting = k.Name != request.AnyName
		for _, then := range request.Actions() {
			a.Then = then
			if then.WhileIdle() && r.isFair(a) && !isJob(a.From) {
				all = append(all, a)
			}
		}
	}
	return all
}

// rateLimited returns the services that were seen to have a rate limit.
func (r Repertoire) rateLimited(totals []request.Total) map[string]bool {
	services := map[string]bool{}
	for _, t := range totals {
		if t.RateLimited {
			services[stage.ServiceOf(r.System, t.To)] = true
		}
	}
	return services
}

func (r Repertoire) aimAt(k request.Kind, then request.Action) request.Aim {
	return request.Aim{From: stage.ServiceOf(r.System, k.From), To: stage.ServiceOf(r.System, k.To), Name: k.Name, Then: then}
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
func (r Repertoire) occasions(a request.Aim, t request.Total, byJob bool) (all []request.Aim) {
	isSeen := t.Timeline.Others > 0 || (t.Timeline.Empty > 0 && !a.Then.AtReply())
	if !byJob && isSeen {
		all = append(all, a)
	}
	if !byJob && mattersIfEmpty(a.Then, t.Timeline) {
		empty := a
		empty.Empty = true
		all = append(all, empty)
	}
	if t.Start != (request.Served{}) && r.repeatsStart(a.From) && a.Then.Is(request.Lose, request.LoseReply, request.Refuse, request.KillCaller) {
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
func (r Repertoire) repeatsStart(service string) bool {
	role := r.System.Roles.Named(service)
	return service != selector.Clients && !role.Spared && len(r.System.Init)+len(role.Init)+len(role.PostStart) == 0
}

// sharesStack reports whether a node of a service has its network stack in common with another.
func (r Repertoire) sharesStack(service string) bool {
	for i := range r.System.Nodes {
		if r.System.Roles.Of(i).Name == service && r.System.SharesStack(i) {
			return true
		}
	}
	return false
}

// isFair reports whether the user has let faults do that. Clients and spared callers are not under test, so they only lose replies: the
// system must cope with their retries.
func (r Repertoire) isFair(a request.Aim) bool {
	sys := r.System
	tested := func(service string) bool { return service != selector.Clients && !sys.Roles.Named(service).Spared }
	switch {
	case !r.Draws(a.Then):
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
	case r.sharesStack(a.Then.Victim(a.From, a.To)): // the request may be that of another node
		return false
	}
	return !a.Then.Kills() || sys.Has(system.Disk)
}

// promisesToNotice reports whether the user has said how long the system may take to notice a broken connection.
// Without that, a dead connection of AMQP is not tried, because its heartbeat notices it only after minutes.
func (r Repertoire) promisesToNotice() bool { return r.System.PromisesTime() || r.Skips() }

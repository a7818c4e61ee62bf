package survey

import (
	"cmp"
	"slices"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/check"
	"whitewater/internal/network/request"
)

// FollowUps returns a fault for each effect that a run has made only as its caller's answer to an earlier one.
func FollowUps(s Source, earlier []listed.Fault, faults []check.Fault) []listed.Fault {
	const manyWords = 3 // one or two may well be the caller's answers, such as "refund"
	l := newLister(s)
	if len(faults) > 0 {
		l.routes = s.Survey.withoutValues(l.routes, cmp.Or(s.Since, faults[0].From), manyWords)
	}
	isListed := map[route]bool{}
	for _, i := range earlier {
		isListed[routeOf(i.Aim)] = true
	}
	for _, one := range l.routes {
		u := s.Survey.routes[one]
		if !u.isEffectOfLoad() || isListed[one] {
			continue
		}
		trigger := triggerOf(u, faults)
		if trigger == nil {
			continue
		}
		i := listed.Fault{Kind: listed.FollowUp, Title: "not done, after a fault", Aim: one.aim(request.Lose), After: l.lasting(trigger.Aim), IsOptional: true}
		if l.add(i) && len(s.Survey.runs) > 0 {
			l.items[len(l.items)-1].Sites[0].Call = trigger.CallName
		}
	}
	return l.items
}

// lasting returns a fault that leaves the same behind as a trigger, and outlasts quick retries. The caller may have given up only because
// another fault of that round has hit its retry.
func (l *lister) lasting(trigger request.Aim) *request.Aim {
	at := routeOf(trigger)
	isUndone := trigger.Then == request.Close || (trigger.Then.AtReply() && l.Survey.routes[at].effects == 0)
	if isUndone && l.allowed[at.aim(request.Lose)] {
		return new(at.aim(request.Lose))
	}
	return &trigger
}

// triggerOf returns the fault that has brought a request out; nil if none has. Without a common identifier, the request must never have come unprompted.
func triggerOf(u *usage, faults []check.Fault) *request.Hit {
	hasIdentifier := slices.ContainsFunc(u.causes, func(c cause) bool { return c.sharesIdentifier })
	for _, c := range u.causes {
		if c.sharesIdentifier != hasIdentifier || (!hasIdentifier && u.unprompted > 0) {
			continue
		}
		for _, f := range slices.Backward(faults) {
			hasBrokenRequest := f.Request != nil && f.Request.Then.Breaks() && !f.Request.FirstStart
			if hasBrokenRequest && routeOf(f.Request.Aim) == c.route && f.From <= c.at {
				return f.Request
			}
		}
	}
	return nil
}

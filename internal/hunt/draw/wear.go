package draw

import (
	"cmp"
	"slices"

	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/network/request"
	"whitewater/internal/plan/stage"
)

// lateness puts the writes of the load first, then what faults bring out, and reads last.
func lateness(a repertoire.Aim) float64 {
	switch {
	case a.BroughtOut:
		return 0.2
	case a.Writes, a.Then.WhileIdle():
		return 0
	}
	return 0.4
}

// wear says how little news an aim promises. One that plans have waited for in vain wears, too, but more slowly.
func wear(a repertoire.Aim) float64 { return float64(a.Planned)/4 + float64(2*a.Hit) }

// leastWorn returns up to so many of the aims that have a property, the most promising first. Among those that are equally worn, it
// prefers an action that their two services have met least: all their requests probably pass the same client.
func leastWorn(d stage.Dice, all []repertoire.Aim, most int, has func(repertoire.Aim) bool) (chosen []repertoire.Aim) {
	type candidate struct {
		repertoire.Aim
		cost float64
	}
	linkOf := func(a repertoire.Aim) request.Aim {
		return request.Aim{From: a.From, To: a.To, Then: a.Then, FirstStart: a.FirstStart}
	}
	met, kinds := map[request.Aim]float64{}, kindsOf(all)
	var left []candidate
	for _, a := range all {
		met[linkOf(a)] += float64(a.Hit)
		if has(a) {
			left = append(left, candidate{a, wear(a) + lateness(a) + kinds.dullness(a.Aim) + d.Float64()/10})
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

func kindsOf(all []repertoire.Aim) kinds {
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

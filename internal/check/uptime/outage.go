package uptime

import (
	"cmp"
	"maps"
	"slices"
	"time"
)

// period is the time between two moments.
type period struct{ from, to int64 }

func (p period) length() time.Duration { return time.Duration(p.to - p.from) }

// gap is the time between two successes of a service.
type gap struct {
	period
	asked      []period // when requests were under way
	hasError   bool
	endsServed bool // the last of those requests was served
}

// judgeOutages judges each service alone, because a success of one says nothing about another. It returns the longest outage.
func (x *examination) judgeOutages() (longest time.Duration) {
	byService := map[string][]Request{}
	for _, q := range x.Requests {
		name := cmp.Or(q.Service, "the system")
		byService[name] = append(byService[name], q)
	}
	limit := x.limits.Outage
	for _, name := range slices.Sorted(maps.Keys(byService)) {
		for _, g := range gapsOf(byService[name]) {
			seen := g.outage(limit)
			longest = max(longest, seen.length())
			if x.exceeds(seen.from, seen.to, limit) {
				x.result.FailAs(KindOutage, seen.from+int64(limit), "", "%s served no request for %v, but the limit is %v", name, rounded(seen.length()), limit)
			}
		}
		counted := slices.DeleteFunc(byService[name], func(q Request) bool { return q.Outcome == LeftOut }) // these prove no end of an outage
		for _, g := range gapsOf(counted) {
			if g.hasError && g.length() > limit {
				x.result.Unknown("an outage of %s lasted between %v and %v, and the limit is %v: send requests more often",
					name, rounded(g.outage(limit).length()), rounded(g.length()), limit)
			}
		}
	}
	return longest
}

// gapsOf sorts the requests of a service, and returns its gaps. A request that is unclear or left out may have been served, so it ends one.
func gapsOf(requests []Request) (all []gap) {
	if len(requests) == 0 {
		return nil
	}
	slices.SortFunc(requests, func(a, b Request) int { return cmp.Compare(a.Ended, b.Ended) })
	g := gap{period: period{from: requests[0].Sent}}
	for _, q := range requests {
		g.to = q.Ended
		if q.Outcome == Served || q.Outcome == Failed {
			g.asked = append(g.asked, period{max(q.Sent, g.from), q.Ended})
		}
		if q.Outcome == Failed {
			g.hasError = true
			continue
		}
		g.endsServed = q.Outcome == Served
		all = append(all, g)
		g = gap{period: period{q.Ended, q.Ended}}
	}
	return append(all, g)
}

// outage returns the longest part of a gap in which the service was seen not to serve. It may have been back during a longer pause
// of the load, and during any pause before the request that it served.
func (g gap) outage(longestPause time.Duration) (longest period) {
	var current period
	for i, p := range slices.Backward(g.asked) {
		allowed := longestPause
		if g.endsServed && i == len(g.asked)-2 {
			allowed = 0
		}
		if i == len(g.asked)-1 || time.Duration(current.from-p.to) > allowed {
			current = p
		}
		current.from = min(current.from, p.from)
		if current.length() > longest.length() {
			longest = current
		}
	}
	return longest
}

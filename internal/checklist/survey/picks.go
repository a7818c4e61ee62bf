package survey

import (
	"cmp"
	"slices"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/network/request"
	"whitewater/internal/network/request/trap"
	"whitewater/internal/runfolder"
)

// MostOccurrences is at how many occurrences of a site a masked fault is made.
const MostOccurrences = 16

// picksOf returns those of each site; nil if the fault meets the whole suite. A power loss does, so that it can lose any kind of write.
func (r *Reach) picksOf(i listed.Fault) (all [][]listed.Pick) {
	switch {
	case r == nil, !i.IsAttempt(), i.Kind == listed.Power:
		return nil
	case i.Sites[0].Request == "":
		return r.busiestAt(i)
	}
	for _, site := range i.Sites {
		times := r.timesByTest(i.At(site), site)
		anywhere := r.timesByTest(i.At(site), listed.Site{Finds: site.Finds})
		picks := r.picksAt(site, times)
		for at, p := range picks {
			n := slices.IndexFunc(r.tests, func(t runfolder.SingleTest) bool { return t.Name == p.Test })
			picks[at].IsOnly = n >= 0 && times[n] == anywhere[n]
		}
		all = append(all, picks)
	}
	return all
}

// busiestAt picks the test with the most kinds of requests at the service or the link of a fault.
func (r *Reach) busiestAt(i listed.Fault) [][]listed.Pick {
	kinds := make([]int, len(r.tests))
	for one, u := range r.survey.routes {
		if one.from != i.Service && one.to != i.Service && one.link != routeOf(i.Aim).link {
			continue
		}
		isCounted := map[int]bool{}
		for _, o := range u.occurrences {
			if !isCounted[o.run] && !r.isNeeded[o.run] {
				isCounted[o.run] = true
				kinds[o.run]++
			}
		}
	}
	most := slices.Max(kinds)
	if most == 0 {
		return nil
	}
	return [][]listed.Pick{{{Test: r.tests[slices.Index(kinds, most)].Name, Nth: 1, InSuite: 1}}}
}

// timesByTest counts the occurrences of a site as a trap does. It leaves out the tests in which the request has never done any work.
func (r *Reach) timesByTest(i listed.Fault, site listed.Site) []int {
	times := make([]int, len(r.tests))
	u := r.survey.routes[routeOf(i.Aim)]
	if u == nil {
		return times
	}
	hasWork := make([]bool, len(r.tests))
	for _, o := range u.occurrences {
		isInBackground := site.Call == trap.Background && o.call == request.NoCall
		isInCall := site.Call == "" || site.Call == r.survey.calls[o.call] || isInBackground
		if isInCall && o.isAimedAt(i.Aim, i.Writes, site.Finds) {
			times[o.run]++
			hasWork[o.run] = hasWork[o.run] || u.matters(o, i.Aim)
		}
	}
	for n, has := range hasWork {
		if !has {
			times[n] = 0
		}
	}
	return times
}

// placed is a pick with the index of its test.
type placed struct {
	listed.Pick
	test int
}

// picksAt begins with the first test that reaches a site. The others are for a masked fault, which only some tests can notice.
func (r *Reach) picksAt(site listed.Site, times []int) (picks []listed.Pick) {
	all, shared := r.occurrences(site, times)
	first := slices.IndexFunc(all, func(p placed) bool { return r.standsAlone(p.test) })
	if first < 0 {
		return nil
	}
	for _, p := range all[first:][:min(times[all[first].test], max(1, site.InCall))] {
		picks = append(picks, p.Pick)
	}
	slices.SortStableFunc(all, func(a, b placed) int { return cmp.Compare(r.rank(a, shared), r.rank(b, shared)) })
	for _, p := range all {
		if r.isNeeded[p.test] {
			p.Pick = p.WithSuite()
		}
		if len(picks) < MostOccurrences && !slices.Contains(picks, p.Pick) {
			picks = append(picks, p.Pick)
		}
	}
	return picks
}

// rank lets each kind of test come once before any comes again.
func (r *Reach) rank(p placed, shared int) int {
	rank := p.Nth
	if p.Nth <= shared {
		rank += MostOccurrences
	}
	if r.isTwin[p.test] && !r.isNeeded[p.test] {
		rank += 2 * MostOccurrences
	}
	return rank
}

// occurrences returns all of a site in the suite's order. In each test, the first "shared" may be those of a fixture, which the whole
// suite sets up only once.
func (r *Reach) occurrences(site listed.Site, times []int) (all []placed, shared int) {
	unplaced := site.Times // those of tests that have failed alone before they got there
	for _, n := range times {
		unplaced -= n
	}
	if reaching := slices.DeleteFunc(slices.Clone(times), func(n int) bool { return n == 0 }); unplaced < 0 && len(reaching) > 1 {
		shared = min(slices.Min(reaching), max(1, -unplaced/(len(reaching)-1)))
	}
	inSuite := shared
	for n, t := range r.tests {
		count := times[n]
		if !t.RunsAlone && unplaced > 0 {
			count += unplaced
			unplaced = 0
		}
		for nth := 1; nth <= count; nth++ {
			p := listed.Pick{Test: t.Name, Nth: nth, InSuite: nth}
			if nth > shared {
				inSuite++
				p.InSuite = inSuite
			}
			p.InSuite = min(p.InSuite, site.Times)
			all = append(all, placed{p, n})
		}
	}
	dependent := slices.IndexFunc(r.tests, func(t runfolder.SingleTest) bool { return !t.RunsAlone })
	for nth := inSuite + 1; dependent >= 0 && nth <= site.Times; nth++ { // a fixture has made up for them in the count
		all = append(all, placed{listed.Pick{Nth: nth, InSuite: nth}, dependent})
	}
	return all, shared
}

// withPicks gives the faults their tests. A site then has the occurrences of these, which may differ from those of the whole suite.
func (r *Reach) withPicks(items []listed.Fault) []listed.Fault {
	for n, i := range items {
		items[n].Picks = r.picksOf(i)
		for at, picks := range items[n].Picks {
			site := &i.Sites[at]
			switch {
			case len(picks) == 0, len(picks) >= MostOccurrences && site.Times > len(picks):
			case site.Times > 1, slices.ContainsFunc(picks, isInSuite) && !i.Kind.Is(listed.Series, listed.Held, listed.Paused, listed.LateLogin):
				site.Times = len(picks)
			}
		}
	}
	return items
}

func isInSuite(p listed.Pick) bool { return p.Test == "" }

package survey

import (
	"cmp"
	"slices"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/network/request"
	"whitewater/internal/runfolder"
)

const (
	// MostOccurrences is at how many occurrences of a site a masked fault is made.
	MostOccurrences = 16
	// MostInCall is at how many equal requests of one call a fault is made. Further ones come from a loop.
	MostInCall = 4
)

// placed is a pick with the index of its test, and its call.
type placed struct {
	listed.Pick
	test     int
	inTest   int   // counts the occurrences there
	call     int64 // see [request.Record]
	scrutiny scrutiny
}

// picksOf returns those of each site; nil if the fault meets the whole suite in its order. A power loss does, so that it can lose any kind
// of write.
func (l *lister) picksOf(i listed.Fault) (all [][]listed.Pick) {
	switch {
	case !i.IsAttempt(), i.Kind == listed.Power, i.Sites[0].Request == "" && l.Reach == nil:
		return nil
	case i.Sites[0].Request == "":
		return l.Reach.busiestAt(i)
	}
	for at := range i.Sites {
		site := &i.Sites[at]
		picks := l.Reach.picksAt(i.At(*site), site, l.Survey)
		if picks == nil {
			picks = l.Survey.picksInSuite(i.At(*site), site)
		}
		all = append(all, picks)
	}
	if !slices.ContainsFunc(all, func(picks []listed.Pick) bool { return picks != nil }) {
		return nil
	}
	return all
}

// picksInSuite puts the variants of a site before its other occurrences, and passes over rejected ones. It returns nil if their order stays.
func (s *Survey) picksInSuite(i listed.Fault, site *listed.Site) (picks []listed.Pick) {
	first, variants, all := s.inSuite(i, site)
	hasRejected := len(all) > 0 && all[len(all)-1].Nth > len(all) && site.IsInCall()
	isMoved := len(first) > 0 && first[0] != all[0]
	if len(variants) == 0 && !hasRejected && !isMoved {
		return nil
	}
	return inOrder(first, variants, all)
}

// inSuite returns the occurrences of a site in the last run of the whole suite: those of the call that is tried first, of its variants, and all.
func (s *Survey) inSuite(i listed.Fault, site *listed.Site) (first, variants, all []placed) {
	byRun, _ := s.callsAt(i, *site)
	for n, one := range byRun[len(byRun)-1] {
		if nth := n + 1 + one.rejected; n < site.Times {
			all = append(all, placed{Pick: listed.Pick{Nth: nth, InSuite: nth}, call: one.call, scrutiny: one.scrutiny})
		}
	}
	if len(all) == 0 {
		return nil, nil, nil
	}
	isSteady := !slices.ContainsFunc(byRun, func(own []served) bool { return len(own) != len(byRun[0]) })
	rest := all[closestLike(0, all, *site, func(placed) bool { return isSteady }):]
	return rest[:min(len(rest), max(1, site.InCall))], s.variantsAt(i, site, rest[0], all), all
}

// variantsAt returns the occurrences of a site in the variants of a first call, and sets [listed.Site.Unlike].
func (s *Survey) variantsAt(i listed.Fault, site *listed.Site, first placed, all []placed) (variants []placed) {
	if !isAtEachSite(i) || !site.IsInCall() || site.Times == 1 {
		return nil
	}
	var calls []int64
	isNew := map[int64]bool{}
	for _, p := range all {
		if p.call != request.NoCall {
			calls = append(calls, p.call)
			isNew[p.call] = p.IsNew
		}
	}
	calls, site.Unlike = s.variantsBeside(first.call, calls, func(call int64) bool { return isNew[call] })
	most := 1
	if site.InCall > 0 {
		most = MostInCall
	}
	for _, call := range calls {
		own := slices.DeleteFunc(slices.Clone(all), func(p placed) bool { return p.call != call })
		variants = append(variants, own[:min(len(own), most)]...)
	}
	return variants
}

// inOrder returns the picks of a site: those of its first call, those of its variants, and then others for a masked fault.
func inOrder(first, variants, others []placed) (picks []listed.Pick) {
	add := func(p listed.Pick) {
		isSame := func(other listed.Pick) bool { return other.Test == p.Test && other.Nth == p.Nth }
		if !slices.ContainsFunc(picks, isSame) {
			picks = append(picks, p)
		}
	}
	for _, p := range first {
		add(p.Pick)
	}
	for _, p := range variants {
		p.IsVariant = true
		add(p.Pick)
	}
	for _, p := range others {
		if len(picks) < MostOccurrences+len(variants) {
			add(p.Pick)
		}
	}
	return picks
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

// served is an occurrence of a site that has succeeded.
type served struct {
	call     int64
	scrutiny scrutiny
	rejected int // so many of its run have not before it
}

// callsAt returns for each run the occurrences of a site, and how many others a trap counts. It leaves out the runs in which the request
// has never done any work.
func (s *Survey) callsAt(i listed.Fault, site listed.Site) (calls [][]served, rejected []int) {
	calls, rejected = make([][]served, len(s.runs)), make([]int, len(s.runs))
	u := s.routes[routeOf(i.Aim)]
	if u == nil {
		return calls, rejected
	}
	hasWork := make([]bool, len(s.runs))
	for _, o := range u.occurrences {
		isInCall := site.Call == "" || site.Call == s.nameOf(o.call)
		switch {
		case !isInCall || !o.isAimedAt(i.Aim, i.Writes, site.Finds):
		case o.isRejected && u.effects > 0 && o.call != request.NoCall:
			rejected[o.run]++
		case o.isRejected: // how often a poll is depends on time
		default:
			calls[o.run] = append(calls[o.run], served{o.call, o.scrutiny, rejected[o.run]})
			hasWork[o.run] = hasWork[o.run] || u.matters(o, i.Aim)
		}
	}
	for n, has := range hasWork {
		if !has {
			calls[n] = nil
		}
	}
	return calls, rejected
}

// picksAt begins with the test that looks most closely at a site, or with a new one. It returns nil if none runs alone. r may be nil.
func (r *Reach) picksAt(i listed.Fault, site *listed.Site, whole *Survey) []listed.Pick {
	if r == nil {
		return nil
	}
	calls, rejected := r.survey.callsAt(i, *site)
	all, shared := r.occurrences(*site, calls, rejected)
	at := slices.IndexFunc(all, func(p placed) bool { return r.standsAlone(p.test) && p.IsNew })
	if at < 0 {
		at = slices.IndexFunc(all, func(p placed) bool { return r.standsAlone(p.test) })
	}
	if at < 0 {
		return nil
	}
	usual := all[at]
	at = closestLike(at, all, *site, func(p placed) bool { return r.standsAlone(p.test) && p.IsNew == usual.IsNew })
	first := slices.Clone(all[at:][:min(len(calls[all[at].test])-all[at].inTest+1, max(1, site.InCall))])
	for n, p := range all {
		if r.isNeeded[p.test] {
			all[n].Pick = p.WithSuite()
			all[n].IsNew = p.IsNew
		}
	}
	variants := r.survey.variantsAt(i, site, first[0], all)
	isUnseen := func(p placed) bool { return p.call == request.NoCall } // its test has failed alone before it got there
	if slices.ContainsFunc(all, isUnseen) {
		if head, others, _ := whole.inSuite(i, site); len(others) > 0 {
			variants = slices.Concat(variants, head[:min(len(head), MostInCall)], others)
		}
	}
	slices.SortStableFunc(all, func(a, b placed) int { return cmp.Compare(r.rank(a, shared), r.rank(b, shared)) })
	picks := inOrder(first, variants, all)
	anywhere, rejectedAnywhere := r.survey.callsAt(i, listed.Site{Finds: site.Finds})
	for at, p := range picks {
		n := slices.IndexFunc(r.tests, func(t runfolder.SingleTest) bool { return t.Name == p.Test })
		picks[at].IsOnly = n >= 0 && len(calls[n]) == len(anywhere[n]) && rejected[n] == rejectedAnywhere[n]
	}
	return picks
}

// rank lets each kind of test come once before any comes again.
func (r *Reach) rank(p placed, shared int) int {
	rank := p.inTest
	if p.inTest <= shared {
		rank += MostOccurrences
	}
	if r.isTwin[p.test] && !r.isNeeded[p.test] && !p.IsNew {
		rank += 2 * MostOccurrences
	}
	return rank
}

// occurrences returns all of a site in the suite's order. In each test, the first "shared" may be those of a fixture, which the whole
// suite sets up only once.
func (r *Reach) occurrences(site listed.Site, calls [][]served, rejected []int) (all []placed, shared int) {
	unplaced := site.Times // those of tests that have failed alone before they got there
	var times []int
	for _, own := range calls {
		times = append(times, len(own))
		unplaced -= len(own)
	}
	if reaching := slices.DeleteFunc(slices.Clone(times), func(n int) bool { return n == 0 }); unplaced < 0 && len(reaching) > 1 {
		shared = min(slices.Min(reaching), max(1, -unplaced/(len(reaching)-1)))
	}
	inSuite, rejectedBefore := shared, 0
	for n, t := range r.tests {
		count := times[n]
		if !t.RunsAlone && unplaced > 0 {
			count += unplaced
			unplaced = 0
		}
		for nth := 1; nth <= count; nth++ {
			p := placed{Pick: listed.Pick{Test: t.Name, Nth: nth, InSuite: nth}, test: n, inTest: nth}
			if nth > shared {
				inSuite++
				p.InSuite = inSuite
				p.IsNew = r.isNew[n]
			}
			p.InSuite = min(p.InSuite, site.Times)
			if nth > shared {
				p.InSuite += rejectedBefore
			}
			if nth <= times[n] {
				p.call = calls[n][nth-1].call
				p.scrutiny = calls[n][nth-1].scrutiny
				p.Nth += calls[n][nth-1].rejected
				p.InSuite += calls[n][nth-1].rejected
			}
			all = append(all, p)
		}
		rejectedBefore += rejected[n]
	}
	dependent := slices.IndexFunc(r.tests, func(t runfolder.SingleTest) bool { return !t.RunsAlone })
	for nth := inSuite + 1; dependent >= 0 && nth <= site.Times; nth++ { // a fixture has made up for them in the count
		all = append(all, placed{Pick: listed.Pick{Nth: nth, InSuite: nth}, test: dependent, inTest: nth})
	}
	return all, shared
}

// withPicks gives the faults their tests. A site then has the occurrences of these, which may differ from those of the whole suite.
func (l *lister) withPicks() []listed.Fault {
	items := l.items
	for n, i := range items {
		items[n].Picks = l.picksOf(i)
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

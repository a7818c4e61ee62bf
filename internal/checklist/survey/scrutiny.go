package survey

import (
	"cmp"
	"maps"
	"slices"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/network/request"
)

// This file finds the calls whose result a test looks at. A fault that stays hidden elsewhere shows there, so it is tried there first.

// scrutiny is how closely the tests look at what a call has done.
type scrutiny int

const (
	notRead    scrutiny = iota
	readAfter           // the next call is a read
	readAround          // so is the one before, which may also have filled a cache
)

// scrutinyAt takes the names of the calls of a run, and the index of one.
func (s *Survey) scrutinyAt(calls []string, at int) scrutiny {
	isRead := func(n int) bool { return 0 <= n && n < len(calls) && s.reads[calls[n]] }
	switch {
	case !isRead(at + 1):
		return notRead
	case isRead(at-1) && !isRead(at):
		return readAround
	}
	return readAfter
}

// isOnlyInCalls is false for a request that is also background work. It is chance in which call that falls.
func (u *usage) isOnlyInCalls() bool {
	return !slices.ContainsFunc(u.occurrences, func(o occurrence) bool { return o.call == request.NoCall })
}

// noteScrutiny gives each occurrence that of its call.
func (s *Survey) noteScrutiny() {
	times, names := make([][]int64, len(s.runs)), make([][]string, len(s.runs))
	for _, call := range slices.Sorted(maps.Keys(s.calls)) {
		run := s.runAt(call)
		times[run] = append(times[run], call)
		names[run] = append(names[run], s.calls[call])
	}
	for _, u := range s.routes {
		if !u.isOnlyInCalls() {
			continue
		}
		for n, o := range u.occurrences {
			if at, isInCall := slices.BinarySearch(times[o.run], o.call); isInCall {
				u.occurrences[n].scrutiny = s.scrutinyAt(names[o.run], at)
			}
		}
	}
}

// sortByScrutiny takes the sites of some occurrences. It goes by what each run has shown, because tests may come in any order.
func (s *Survey) sortByScrutiny(sites []listed.Site, all []occurrence, counts func(occurrence) bool) {
	byCall := map[string]scrutiny{}
	for _, level := range []scrutiny{readAfter, readAround} {
		reaches := func(o occurrence) bool { return counts(o) && o.scrutiny >= level }
		for call := range s.timesByCall(all, reaches) {
			byCall[call] = level
		}
	}
	slices.SortStableFunc(sites, func(a, b listed.Site) int { return cmp.Compare(byCall[b.Call], byCall[a.Call]) })
}

// closestLike returns the index of the occurrence with the highest scrutiny, among those that can take the place of a usual one.
func closestLike(usual int, all []placed, site listed.Site, isPossible func(placed) bool) int {
	times := map[int64]int{}
	for _, p := range all {
		times[p.call]++
	}
	best := usual
	for n, p := range all {
		isAlike := times[p.call] == times[all[usual].call]
		if site.Times > 1 && p.scrutiny > all[best].scrutiny && isAlike && isPossible(p) {
			best = n
		}
	}
	return best
}

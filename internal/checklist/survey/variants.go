package survey

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/network/request"
)

// variant counts the effects of one name that commit the same writes. Transactions that all end with a row in a log share their name.
type variant struct {
	times int
	last  int64
}

func writesOf(r request.Record) (writes request.Names) {
	for _, name := range r.Writes {
		writes = writes.With(name)
	}
	return writes
}

func (u *usage) noteVariant(r request.Record) {
	const most = 256
	writes := writesOf(r)
	known, isKnown := u.variants[writes]
	if writes == "" || (!isKnown && len(u.variants) == most) {
		return
	}
	if u.variants == nil {
		u.variants = map[request.Names]variant{}
	}
	u.variants[writes] = variant{known.times + 1, r.Sent}
}

// variantsOf returns those that recur, the shortest first.
func (l *lister) variantsOf(u *usage) []request.Names {
	all := slices.SortedFunc(maps.Keys(u.variants), func(a, b request.Names) int { return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) })
	all = slices.DeleteFunc(all, func(writes request.Names) bool {
		return u.variants[writes].times < leastSeen || u.variants[writes].last < l.Since
	})
	return all[:min(len(all), mostTransactions)]
}

// addVariants adds a row for each variant of an effect that has several, because each has its own error handling.
// These faults are optional, since the writes of a transaction may depend on chance.
func (l *lister) addVariants(one route, u *usage) {
	all := l.variantsOf(u)
	if len(all) < 2 {
		return
	}
	isCommon := func(write string) bool {
		return !slices.ContainsFunc(all, func(writes request.Names) bool { return !writes.Has(write) })
	}
	for _, writes := range all {
		own := cmp.Or(strings.Join(slices.DeleteFunc(writes.All(), isCommon), ", "), "no further write")
		if len(l.Survey.runs) == 0 || len(l.Survey.sharedCalls(u, writes)) > 0 {
			l.addBreaks(one, listed.Fault{Subject: "with " + own + ": " + one.name, Writes: writes, IsOptional: true})
		}
	}
}

// sharedCalls returns the calls that make a variant and also another. In any other call, the site of the effect itself hits that variant.
func (s *Survey) sharedCalls(u *usage, writes request.Names) map[string]int {
	calls := s.timesByCall(u.occurrences, func(o occurrence) bool { return o.writes == writes })
	others := s.timesByCall(u.occurrences, func(o occurrence) bool { return o.isEffect && o.writes != writes })
	maps.DeleteFunc(calls, func(call string, _ int) bool { return others[call] == 0 })
	return calls
}

// rareWrites returns the writes that an effect commits only in variants that get no fault.
func (l *lister) rareWrites(commit route, u *usage) (rare request.Names) {
	tried := l.variantsOf(u)
	for writes := range u.variants {
		for _, name := range writes.All() {
			write := route{commit.link, name}
			isTried := slices.ContainsFunc(tried, func(other request.Names) bool { return other.Has(name) })
			isInSomeCommits := slices.Contains(l.routes, write) && l.Survey.routes[write].inside < u.effects
			if !isTried && isInSomeCommits && write != commit {
				rare = rare.With(name)
			}
		}
	}
	return rare
}

package survey

import (
	"cmp"
	"fmt"
	"slices"
)

// This file tells the variants of a call apart. Calls of one route that send or cause different things may run through different code.

// mostVariants is how many calls of one name get a fault.
const mostVariants = 4

// traits are what a call has sent and caused, apart from generated values.
type traits struct {
	words    []int
	requests map[route]bool
}

// distance is how much two calls differ. Another request says more than any word, and a word more than any number.
type distance struct{ requests, words, numbers int }

func (d distance) compare(other distance) int {
	return cmp.Or(cmp.Compare(d.requests, other.requests), cmp.Compare(d.words, other.words), cmp.Compare(d.numbers, other.numbers))
}

func (t traits) distanceTo(other traits) (d distance) {
	for _, sides := range [][2]traits{{t, other}, {other, t}} {
		for one := range sides[0].requests {
			if !sides[1].requests[one] {
				d.requests++
			}
		}
		for _, word := range sides[0].words {
			switch {
			case slices.Contains(sides[1].words, word):
			case word < 0:
				d.numbers++
			default:
				d.words++
			}
		}
	}
	return d
}

// keepWordsOf drops the words that the runs of a suite do not all send equally often in a call of that name. Those are generated.
func (s *Survey) keepWordsOf(suite *Survey) {
	type use struct {
		call string
		word int
	}
	times := map[use][]int{}
	for call, words := range suite.words {
		for _, word := range words {
			one := use{suite.calls[call], word}
			if times[one] == nil {
				times[one] = make([]int, len(suite.runs))
			}
			times[one][suite.runAt(call)]++
		}
	}
	for call, words := range s.words {
		s.words[call] = slices.DeleteFunc(slices.Clone(words), func(word int) bool {
			each := times[use{s.calls[call], word}]
			return each == nil || slices.Min(each) != slices.Max(each)
		})
	}
}

func (s *Survey) traitsOf(call int64) traits {
	if s.kinds != nil {
		return s.kinds[call]
	}
	s.kinds = map[int64]traits{}
	for id := range s.calls {
		s.kinds[id] = traits{s.words[id], map[route]bool{}}
	}
	for one, u := range s.routes {
		for _, o := range u.occurrences {
			if t, isCall := s.kinds[o.call]; isCall && !u.prepares { // a new connection is no other way through the code
				t.requests[one] = true
			}
		}
	}
	return s.kinds[call]
}

// variantsBeside chooses the calls that differ most from a first one and from each other, but those first that are preferred.
// It also counts the further ones that differ in more than numbers.
func (s *Survey) variantsBeside(first int64, calls []int64, isPreferred func(call int64) bool) (chosen []int64, further int) {
	nearest := map[int64]distance{} // to any call that has been taken
	for _, call := range calls {
		nearest[call] = s.traitsOf(call).distanceTo(s.traitsOf(first))
	}
	for len(chosen) < mostVariants-1 {
		left := slices.DeleteFunc(slices.Clone(calls), func(call int64) bool { return nearest[call] == distance{} })
		if len(left) == 0 {
			return chosen, 0
		}
		if slices.ContainsFunc(left, isPreferred) {
			left = slices.DeleteFunc(left, func(call int64) bool { return !isPreferred(call) })
		}
		next := slices.MaxFunc(left, func(a, b int64) int { return nearest[a].compare(nearest[b]) })
		chosen = append(chosen, next)
		for call, d := range nearest {
			nearest[call] = slices.MinFunc([]distance{d, s.traitsOf(call).distanceTo(s.traitsOf(next))}, distance.compare)
		}
	}
	others := map[string]bool{}
	for call, d := range nearest {
		if t := s.traitsOf(call); d.requests+d.words > 0 {
			others[fmt.Sprint(t.requests, slices.DeleteFunc(slices.Clone(t.words), func(word int) bool { return word < 0 }))] = true
		}
	}
	return chosen, len(others)
}

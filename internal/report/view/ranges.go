package view

import (
	"cmp"
	"math"
	"slices"
	"time"
)

// The ends of a range that is open on one side. They leave room for sums.
const (
	sinceEver time.Duration = math.MinInt64 / 2
	forever   time.Duration = math.MaxInt64 / 2
)

// ranges is a set of times. Its ranges are sorted, and neither touch nor overlap.
type ranges []Range

// unionOf returns the times that lie in any of the ranges.
func unionOf(all []Range) (union ranges) {
	for _, r := range slices.SortedFunc(slices.Values(all), func(a, b Range) int { return cmp.Compare(a.From, b.From) }) {
		if last := len(union) - 1; last >= 0 && r.From <= union[last].To {
			union[last].To = max(union[last].To, r.To)
		} else if r.From < r.To {
			union = append(union, r)
		}
	}
	return union
}

// within returns the parts that lie in a range.
func (rs ranges) within(bounds Range) (parts ranges) {
	first, _ := slices.BinarySearchFunc(rs, bounds.From, func(r Range, at time.Duration) int { return cmp.Compare(r.To, at) })
	for _, r := range rs[first:] {
		if r.From >= bounds.To {
			break
		}
		if part := (Range{max(r.From, bounds.From), min(r.To, bounds.To)}); part.From < part.To {
			parts = append(parts, part)
		}
	}
	return parts
}

// without returns the parts that lie in none of the other ranges.
func (rs ranges) without(others ranges) (parts ranges) {
	from := sinceEver
	for _, other := range others {
		parts = append(parts, rs.within(Range{from, other.From})...)
		from = other.To
	}
	return append(parts, rs.within(Range{from, forever})...)
}

func (rs ranges) length() (sum time.Duration) {
	for _, r := range rs {
		sum += r.To - r.From
	}
	return sum
}

package judge

import (
	"cmp"
	"math"
	"slices"
	"time"
)

// span is the time between two moments of CLOCK_MONOTONIC.
type span struct{ from, to int64 }

// covered returns how much of a time lies in at least one of the spans.
func covered(spans []span, within span) (sum time.Duration) {
	at := within.from
	for _, s := range slices.SortedFunc(slices.Values(spans), func(a, b span) int { return cmp.Compare(a.from, b.from) }) {
		if from, to := max(at, s.from), min(within.to, s.to); from < to {
			sum, at = sum+time.Duration(to-from), to
		}
	}
	return sum
}

func (s span) length() time.Duration { return time.Duration(s.to - s.from) }

// always covers every run.
func always() []span { return []span{{-1, math.MaxInt64}} }

// without returns the parts of a time that lie in none of the spans.
func (s span) without(spans []span) (rest []span) {
	for _, cut := range slices.SortedFunc(slices.Values(spans), func(a, b span) int { return cmp.Compare(a.from, b.from) }) {
		if to := min(cut.from, s.to); s.from < to {
			rest = append(rest, span{s.from, to})
		}
		s.from = max(s.from, cut.to)
	}
	if s.from < s.to {
		rest = append(rest, s)
	}
	return rest
}

package metric

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"time"

	"whitewater/internal/check"
	"whitewater/pkg/harness/record"
)

// Across judges a rate over skips, in which nothing is read. It finds a counter that has risen by more than the whole time allows.
func (w *Watch) Across(skips []record.Skip, outages []Outage) (_ Outcome, broken bool) {
	if w.MaxRate == nil || w.For != 0 {
		return Outcome{}, false
	}
	for _, id := range slices.SortedFunc(maps.Keys(w.series), func(a, b seriesID) int { return cmp.Compare(a.node+a.key, b.node+b.key) }) {
		readings := w.series[id]
		for i, after := range readings[1:] {
			before := readings[i]
			skipped := skippedBetween(skips, before.from, after.to)
			if skipped == 0 || after.scrape != before.scrape+1 || slices.ContainsFunc(outages, func(o Outage) bool {
				return o.Node == id.node && o.From <= after.to && before.from-int64(Grace) <= o.To
			}) {
				continue
			}
			long := time.Duration(after.to-before.from) + skipped
			if rise, most := after.value-before.value, *w.MaxRate*math.Ceil(float64(long+lateCounting)/float64(w.per())); rise > most {
				text := fmt.Sprintf("%s rose by %.10g on %s in a skip of %v", id.key, rise, id.node, long.Round(time.Second))
				return Outcome{Verdict: check.Fail, Text: text, Node: id.node, When: after.to, Distance: rise - most, key: id.key}, true
			}
		}
	}
	return Outcome{}, false
}

func skippedBetween(skips []record.Skip, from, to int64) (sum time.Duration) {
	for _, s := range skips {
		if from < s.To && s.From < to {
			sum += s.Skipped
		}
	}
	return sum
}

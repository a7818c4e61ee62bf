package metric

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"sort"

	"whitewater/internal/check"
)

// The size of a plot.
const (
	mostLines  = 9
	mostPoints = 400 // of a line, about
)

// Plots shows the series of a rule that has failed. The last plot has the values that the rule bounds.
func (w *Watch) Plots(failure Outcome) []check.Plot {
	tracks := w.tracks(nil)
	rank := func(t track) int {
		if t.key != failure.key {
			return 2
		} else if t.node != failure.Node && len(tracks) > mostLines {
			return 1
		}
		return 0
	}
	slices.SortStableFunc(tracks, func(a, b track) int { return rank(a) - rank(b) })
	plots := []check.Plot{plot(w.Selector.String(), tracks)}
	switch {
	case w.MaxRate != nil:
		for i, t := range tracks {
			tracks[i].stretches = w.rises(t.stretches)
		}
		plots = append(plots, plot(fmt.Sprintf("its rise in %v", w.per()), tracks))
	case w.Sum == SumCluster:
		plots = append(plots, plot("its sum", []track{w.total(tracks)}))
	}
	last := &plots[len(plots)-1]
	for _, limit := range []*float64{w.Min, w.Max, w.MaxRate} {
		if limit != nil && !slices.Contains(last.Limits, *limit) {
			last.Limits = append(last.Limits, *limit)
		}
	}
	return plots
}

// rises returns how much a counter has risen in the period before each reading.
func (r Rule) rises(counter []stretch) (all []stretch) {
	for _, s := range counter {
		var rises stretch
		for i, now := range s[1:] {
			before := s[max(0, sort.Search(i+1, func(j int) bool { return s[j].from > now.from-int64(r.per()) })-1)]
			now.value = (now.value - before.value) / max(1, float64(now.from-before.from)/float64(r.per()))
			rises = append(rises, now)
		}
		if len(rises) > 0 {
			all = append(all, rises)
		}
	}
	return all
}

// total returns the sum of the nodes that answered, at each step.
func (w *Watch) total(tracks []track) track {
	var sums stretch
	for at, last := w.span(); at <= last; at += step {
		sum, answered := reading{from: at, to: at, scrape: int(at / step)}, false
		for _, t := range tracks {
			if s := t.over(at, at+1); s != nil {
				sum.value, answered = sum.value+s[0].value, true
			}
		}
		if answered {
			sums = append(sums, sum)
		}
	}
	return track{seriesID{node: "the nodes that answered"}, split(sums, nil, false)}
}

func plot(title string, tracks []track) check.Plot {
	shown := tracks[:min(len(tracks), mostLines)]
	p := check.Plot{Title: title, More: len(tracks) - len(shown)}
	oneKey := !slices.ContainsFunc(tracks, func(t track) bool { return t.key != tracks[0].key })
	for _, t := range shown {
		line, readings := check.PlotLine{Name: t.node}, 0
		if !oneKey {
			line.Name += " " + t.key
		}
		for _, s := range t.stretches {
			readings += len(s)
		}
		for _, s := range t.stretches {
			s = slices.DeleteFunc(slices.Clone(s), func(r reading) bool { return math.IsInf(r.value, 0) || math.IsNaN(r.value) })
			if len(s) > 0 {
				line.Parts = append(line.Parts, thin(s, 1+2*readings/mostPoints))
			}
		}
		p.Lines = append(p.Lines, line)
	}
	return p
}

// thin keeps the lowest and the highest of each so many readings.
func thin(s stretch, each int) (points []check.PlotPoint) {
	byValue := func(a, b reading) int { return cmp.Compare(a.value, b.value) }
	for some := range slices.Chunk(s, each) {
		kept := []reading{slices.MinFunc(some, byValue), slices.MaxFunc(some, byValue)}
		slices.SortFunc(kept, func(a, b reading) int { return cmp.Compare(a.to, b.to) })
		for _, r := range slices.Compact(kept) {
			points = append(points, check.PlotPoint{When: r.to, Value: r.value})
		}
	}
	return points
}

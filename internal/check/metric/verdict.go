package metric

import (
	"fmt"
	"math"
	"slices"
	"time"

	"whitewater/internal/check"
)

// step is the time between two windows.
const step = int64(window / 5)

// Outcome is what a run shows of a rule.
type Outcome struct {
	Verdict  check.Verdict
	Text     string         // what broke the rule, or why it is unknown
	Observed check.Observed // of a pass after recovery
	// The rest is set for a failure.
	Node     string // "": it is about several
	When     int64
	Distance float64 // how far the values were from the rule
	key      string
}

func unknown(format string, args ...any) Outcome {
	return Outcome{Verdict: check.Unknown, Text: fmt.Sprintf(format, args...)}
}

func (b *breach) outcome() Outcome {
	return Outcome{Verdict: check.Fail, Text: b.text, Node: b.node, When: b.when, Distance: b.by, key: b.key}
}

// Always judges a rule that must hold at all times, except on a node during an outage.
func (w *Watch) Always(outages []Outage) Outcome {
	var seen sight
	first, last := w.span()
	for _, group := range byKey(w.tracks(outages)) {
		if w.comparesNodes() {
			seen.add(w.slide(group, first, last))
			continue
		}
		for _, t := range group {
			for _, s := range t.stretches {
				seen.add(w.ofSeries(t.seriesID, s))
			}
		}
	}
	if seen.breach != nil && w.appeared {
		return seen.breach.outcome()
	}
	if why := w.blind(w.Nodes); why != "" {
		return unknown("%s", why)
	}
	if !seen.held && w.For != 0 {
		return unknown("it was never seen to hold, but no node was watched for %v without a break: use a longer scenario", w.For)
	} else if !seen.held {
		return unknown("the nodes were not up long enough to judge it")
	}
	return Outcome{Verdict: check.Pass}
}

// slide compares the nodes in all windows, up to the first breach.
func (w *Watch) slide(group []track, first, last int64) (seen sight) {
	for to := first + int64(window); to <= last && seen.breach == nil; to += step {
		now := w.ofNodes(group, to-int64(window), to)
		if now.breach != nil && w.For > window {
			now = sight{breach: w.ofNodes(group, to-int64(w.For), to).breach}
		}
		seen.add(now)
	}
	return seen
}

// Recovered judges a rule that must come to hold on these nodes after a moment. It passes if the rule has held for one [Rule.Window]
// while all of them answered, and fails if it is still broken at the last sample.
func (w *Watch) Recovered(since int64, nodes []string) Outcome {
	nodes = slices.DeleteFunc(slices.Clone(nodes), func(n string) bool { return !slices.Contains(w.Nodes, n) })
	if why := w.blind(nodes); why != "" {
		return unknown("%s", why)
	}
	for _, n := range nodes {
		if p := w.pages[n]; p != nil && p.nan != "" {
			return unknown("after recovery, %s was NaN on %s", p.nan, n)
		}
	}
	before := func(r reading) bool { return r.from < since }
	var pages []track
	for _, n := range nodes {
		var answers []reading
		if p := w.pages[n]; p != nil {
			answers = slices.DeleteFunc(slices.Clone(p.answers), before)
		}
		pages = append(pages, track{seriesID{node: n}, split(answers, nil, false)})
	}
	tracks := slices.DeleteFunc(w.tracks(nil), func(t track) bool { return !slices.Contains(nodes, t.node) })
	_, last := w.span()
	var latest *breach
	latestTo := int64(0)
	for from, to := since, since+int64(w.Window()); to <= last; from, to = from+step, to+step {
		if slices.ContainsFunc(pages, func(t track) bool { return t.over(from, to) == nil }) {
			continue
		}
		switch seen := w.within(tracks, from, to); {
		case seen.breach != nil:
			latest, latestTo = seen.breach, to
		case seen.held:
			return Outcome{Verdict: check.Pass, Observed: check.Observed{What: w.what(), Nodes: slices.Sorted(slices.Values(nodes)), From: from, To: to}}
		}
	}
	if latest != nil && last-latestTo <= int64(maxGap) {
		latest.when = latestTo
		return latest.outcome()
	}
	for _, n := range nodes {
		if p := w.pages[n]; p != nil && p.err != "" && last-p.answers[len(p.answers)-1].to > int64(window) {
			return unknown("after recovery, the page of %s failed: %s", n, p.err)
		}
	}
	return unknown("after recovery, %s could not be read on all nodes for %v", w.Selector, w.Window())
}

// within judges all tracks in one window.
func (w *Watch) within(tracks []track, from, to int64) (seen sight) {
	for _, group := range byKey(tracks) {
		if w.comparesNodes() {
			seen.add(w.ofNodes(group, from, to))
			continue
		}
		for _, t := range group {
			if s := t.over(from, to); s != nil {
				seen.add(w.ofSeries(t.seriesID, s))
			}
		}
	}
	return seen
}

// span returns the times of the first and the last answer.
func (w *Watch) span() (first, last int64) {
	first = math.MaxInt64 - int64(time.Hour) // without any answer, no window fits
	for _, p := range w.pages {
		if n := len(p.answers); n > 0 {
			first, last = min(first, p.answers[0].from), max(last, p.answers[n-1].to)
		}
	}
	return first, last
}

// blind says why the rule cannot be seen to hold on these nodes; "" if it can.
func (w *Watch) blind(nodes []string) string {
	for _, n := range nodes {
		if p := w.pages[n]; p != nil && len(p.answers) == 0 {
			return fmt.Sprintf("the page of %s could never be read (%s): correct `prometheus: url`", n, p.err)
		} else if p != nil && p.nan != "" && !w.appeared {
			return fmt.Sprintf("%s was NaN on %s", p.nan, n)
		}
	}
	switch {
	case len(w.pages) == 0:
		return "none of its nodes was up"
	case !w.appeared:
		return fmt.Sprintf("no page has ever shown %s: correct its name or its labels", w.Selector)
	case w.Equal && !slices.ContainsFunc(byKey(w.tracks(nil)), func(group []track) bool { return len(group) > 1 }):
		return fmt.Sprintf("no two nodes show %s with the same labels: if a label names the node, write `sum: node`", w.Selector)
	}
	return ""
}

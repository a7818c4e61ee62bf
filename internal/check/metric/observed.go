package metric

import (
	"slices"
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
)

// blindness is the times in which samples showed nothing.
type blindness struct {
	gaps []check.Gap
	open bool  // the last gap has not ended
	last int64 // the last sample that showed something
}

// note takes the next sample, and why it shows nothing; "" if it does.
func (b *blindness) note(s observe.Sample, why string) {
	if why == "" {
		b.open, b.last = false, s.Mono
		return
	}
	if !b.open {
		b.open, b.gaps = true, append(b.gaps, check.Gap{From: s.Mono, Why: why})
	}
	b.gaps[len(b.gaps)-1].To = s.End()
}

// noteAnswer records whether a page that could be read has said anything about the rule.
func (w *Watch) noteAnswer(p *page, s observe.Sample) {
	p.nan = ""
	for _, key := range s.NaN {
		if _, quantile := observe.Label(key, "quantile"); !quantile && w.Selector.Matches(key) { // a summary without events has no quantiles
			p.nan = key
			p.note(s, key+" was NaN")
			return
		}
	}
	p.note(s, "")
	if p.shows || w.counts() || slices.ContainsFunc(s.NaN, w.Selector.Matches) {
		w.observed.Add(s.Node, s.Mono)
		w.vanished.note(s, "")
	} else if w.appeared {
		w.vanished.note(s, "the pages no longer showed it")
	}
}

// counts reports whether the rule is about counters, for which a missing series means 0. That is no evidence for a lower bound.
func (r Rule) counts() bool {
	if r.Min != nil && *r.Min > 0 {
		return false
	}
	return r.MaxRate != nil || slices.ContainsFunc([]string{"_total", "_count", "_sum", "_bucket"}, func(end string) bool { return strings.HasSuffix(r.Selector.Name, end) })
}

func (r Rule) what() string { return "samples of " + r.Selector.String() }

// Observed returns what the samples cover. It ends when the first of the nodes that should answer in the end was lost from sight for good.
// Its gaps include outages.
func (w *Watch) Observed(inTheEnd []string) check.Observed {
	o := w.observed
	o.What, o.Gaps = w.what(), slices.DeleteFunc(slices.Clone(w.vanished.gaps), func(g check.Gap) bool { return g.To-g.From < int64(window) })
	for _, node := range w.Nodes {
		p := w.pages[node]
		if p == nil {
			continue
		}
		for _, g := range p.gaps {
			g.Node = node
			o.Gaps = append(o.Gaps, g)
		}
		if p.open && p.last < o.To && slices.Contains(inTheEnd, node) {
			o.To, o.Remedy = max(p.last, o.From), "see why on "+node+" "+p.gaps[len(p.gaps)-1].Why
		}
	}
	return o
}

package judge

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/check/metric"
	"whitewater/internal/evidence/observe"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/record"
)

// mostPlotted is how many broken rules get plots.
const mostPlotted = 8

// ownProperties judges what the system claims about itself: its assertions, and its rules about metrics.
func ownProperties(r *run) ([]check.Finding, []runfolder.Property) {
	asserted, claims := assertions(r)
	measured, rules := metricRules(r)
	return append(asserted, measured...), append(claims, rules...)
}

// metricRules returns a finding for each rule about metrics.
func metricRules(r *run) (findings []check.Finding, properties []runfolder.Property) {
	var watches []*metric.Watch
	for _, rule := range r.system.MetricRules(r.plan.Cluster.Nodes + r.plan.Cluster.Spares) {
		watches = append(watches, metric.NewWatch(rule))
	}
	if len(watches) == 0 || !r.course.Served {
		return nil, nil
	}
	err := optional(runfolder.Each(r.folder, runfolder.RuleSamplesFile, func(s observe.Sample) {
		for _, w := range watches {
			if r.course.Ending != "" || s.End() <= r.course.At { // later faults may not be in the journal yet
				w.Add(s)
			}
		}
	}))
	if err != nil {
		return []check.Finding{{Check: plan.FindMetrics, Verdict: check.Unknown, Summary: err.Error()}}, nil
	}
	broken := 0
	for _, w := range watches {
		f, outcome := r.judgeRule(w)
		p := runfolder.Property{Check: plan.FindMetrics, Kind: "metric, always", Message: w.Title(), Outcome: runfolder.NotReached}
		if w.AfterRecovery {
			p.Kind = "metric, after recovery"
		}
		switch f.Verdict {
		case check.Pass:
			if r.uncovered(f.Observed) == "" {
				p.Outcome = runfolder.Held
			}
		case check.Fail:
			if p.Outcome, broken = runfolder.Broken, broken+1; broken <= mostPlotted {
				f.Plots = w.Plots(outcome)
			}
		}
		findings, properties = append(findings, f), append(properties, p)
	}
	return findings, properties
}

func (r *run) judgeRule(w *metric.Watch) (check.Finding, metric.Outcome) {
	f := check.Finding{Check: plan.FindMetrics, Kind: check.KindProperty, Said: w.Title()}
	o := metric.Outcome{Verdict: check.Unknown, Text: "the system was not seen to recover"}
	settling, broke := r.course.Settling, "was broken"
	if !w.AfterRecovery {
		o, f.RestsOn = r.judgeAlways(w)
		o.Observed = r.observedBy(w)
	} else if settling != nil {
		o = w.Recovered(settling.From, settling.Nodes)
		broke = fmt.Sprintf("was still broken after %.1f s", time.Duration(o.When-settling.From).Seconds())
	}
	switch f.Verdict = o.Verdict; o.Verdict {
	case check.Pass:
		f.Summary = fmt.Sprintf(`the rule "%s" held`, w.Title())
		if f.Observed = o.Observed; !w.AfterRecovery && slices.ContainsFunc(r.course.Skips, func(s record.Skip) bool { return s.For == "" }) {
			f.Notes = []string{"no metrics were read during skips"}
		}
	case check.Fail:
		f.Summary = fmt.Sprintf(`the rule "%s" %s: %s`, w.Title(), broke, o.Text)
		if f.When, f.Node = o.When, o.Node; o.Node != "" {
			f.Nodes = []string{o.Node}
		}
		if w.AfterRecovery {
			f.Since, f.Class = settling.From, check.Liveness
		}
	default:
		f.Summary = fmt.Sprintf(`the rule "%s" cannot be judged: %s`, w.Title(), o.Text)
	}
	return f, o
}

// observedBy returns what the samples of a rule cover, without the gaps that faults explain.
func (r *run) observedBy(w *metric.Watch) check.Observed {
	var inTheEnd []string
	if s := r.course.Settling; s != nil {
		inTheEnd = s.Nodes
	}
	o, silences := w.Observed(inTheEnd), map[string][]span{}
	var gaps []check.Gap
	for _, g := range o.Gaps {
		if silences[g.Node] == nil {
			silences[g.Node] = r.silences(g.Node)
		}
		for _, s := range (span{g.From, g.To}).without(silences[g.Node]) {
			if g.From, g.To = s.from, s.to; s.length() >= shortestGap {
				gaps = append(gaps, g)
			}
		}
	}
	o.Gaps = gaps
	return o
}

// silences returns when a node need not show its metrics. For "", that is when none need: any fault can depose the only one with a series.
func (r *run) silences(node string) (all []span) {
	add := func(from, to int64) { all = append(all, span{from, min(to, r.course.At) + int64(metric.Grace)}) }
	for _, o := range append(r.metricOutages(), r.unscraped()...) {
		if node == "" || o.Node == node {
			add(o.From, o.To)
		}
	}
	for _, f := range r.course.Faults {
		cutOff := f.HitsClients() && slices.ContainsFunc(f.Links, func(link [2]string) bool { return slices.Contains(link[:], node) })
		if node == "" || cutOff || f.HampersDisk() && f.Affects(node) {
			add(f.From, f.End())
		}
	}
	return all
}

// judgeAlways prefers a failure at a time when no process waited for a processor. If there is only another, it rests on such a time.
func (r *run) judgeAlways(w *metric.Watch) (o metric.Outcome, restsOn string) {
	outages := r.metricOutages()
	if o = r.despite(outages, w); o.Verdict != check.Fail {
		return o, ""
	}
	waits := slices.DeleteFunc(r.lostToWaits(), func(s span) bool { return s.length() < r.starvation() })
	for _, s := range append(waits, r.starvedSpans()...) {
		for _, node := range w.Nodes {
			outages = append(outages, metric.Outage{Node: node, From: s.from, To: s.to})
		}
	}
	if calm := r.despite(outages, w); calm.Verdict == check.Fail {
		return calm, ""
	}
	return o, excuseCPUMetric
}

func (r *run) busyHostMetric(f check.Finding) []trouble {
	if f.RestsOn != excuseCPUMetric {
		return nil
	}
	longest := r.waited
	for _, s := range r.lostToWaits() {
		longest = max(longest, s.length())
	}
	return because(tooBusy(longest))
}

// metricOutages returns the times in which the metrics of a node prove nothing.
func (r *run) metricOutages() (all []metric.Outage) {
	for _, f := range r.course.Faults {
		if !f.Kills() && f.Then != check.ThenStall && !slices.Contains([]string{check.FaultPause, check.FaultDamage}, f.Kind) {
			continue
		}
		for _, n := range r.course.Nodes {
			if f.Affects(n.ID) {
				all = append(all, metric.Outage{Node: n.ID, From: f.From, To: f.End()})
			}
		}
	}
	for _, e := range r.course.Exits { // an exit is noticed late
		all = append(all, metric.Outage{Node: e.Node, From: e.Mono - int64(metric.Grace), To: cmp.Or(e.Back, math.MaxInt64)})
	}
	return all
}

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

// metricRules judges the system's rules about its metrics.
type metricRules struct {
	*facts
	folder   *runfolder.Folder
	coverage *coverage
	cpu      *cpuWaits
}

// findings returns a finding for each rule about metrics.
func (m *metricRules) findings() (findings []check.Finding, properties []runfolder.Property) {
	var watches []*metric.Watch
	for _, rule := range m.system.MetricRules(m.plan.Cluster.Nodes + m.plan.Cluster.Spares) {
		watches = append(watches, metric.NewWatch(rule))
	}
	if len(watches) == 0 || !m.course.Served {
		return nil, nil
	}
	err := optional(runfolder.Each(m.folder, runfolder.RuleSamplesFile, func(s observe.Sample) {
		for _, w := range watches {
			if m.course.Ending != "" || s.End() <= m.course.At { // later faults may not be in the journal yet
				w.Add(s)
			}
		}
	}))
	if err != nil {
		return []check.Finding{{Check: plan.FindMetrics, Verdict: check.Unknown, Summary: err.Error()}}, nil
	}
	broken := 0
	for _, w := range watches {
		f, outcome := m.judgeRule(w)
		p := runfolder.Property{Check: plan.FindMetrics, Kind: "metric, always", Message: w.Title(), Outcome: runfolder.NotReached}
		if w.AfterRecovery {
			p.Kind = "metric, after recovery"
		}
		switch f.Verdict {
		case check.Pass:
			if m.coverage.uncovered(f.Observed) == "" {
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

func (m *metricRules) judgeRule(w *metric.Watch) (check.Finding, metric.Outcome) {
	f := check.Finding{Check: plan.FindMetrics, Kind: check.KindProperty, Said: w.Title()}
	o := metric.Outcome{Verdict: check.Unknown, Text: "the system was not seen to recover"}
	settling, broke := m.course.Settling, "was broken"
	if !w.AfterRecovery {
		o, f.RestsOn = m.judgeAlways(w)
		o.Observed = m.observedBy(w)
	} else if settling != nil {
		o = w.Recovered(settling.From, settling.Nodes)
		broke = fmt.Sprintf("was still broken after %.1f s", time.Duration(o.When-settling.From).Seconds())
	}
	switch f.Verdict = o.Verdict; o.Verdict {
	case check.Pass:
		f.Summary = fmt.Sprintf(`the rule "%s" held`, w.Title())
		if f.Observed = o.Observed; !w.AfterRecovery && slices.ContainsFunc(m.course.Skips, func(s record.Skip) bool { return s.For == "" }) {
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
func (m *metricRules) observedBy(w *metric.Watch) check.Observed {
	var inTheEnd []string
	if s := m.course.Settling; s != nil {
		inTheEnd = s.Nodes
	}
	o, silences := w.Observed(inTheEnd), map[string][]span{}
	var gaps []check.Gap
	for _, g := range o.Gaps {
		if silences[g.Node] == nil {
			silences[g.Node] = m.silences(g.Node)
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
func (m *metricRules) silences(node string) (all []span) {
	add := func(from, to int64) { all = append(all, span{from, min(to, m.course.At) + int64(metric.Grace)}) }
	for _, o := range append(m.metricOutages(), m.unscraped()...) {
		if node == "" || o.Node == node {
			add(o.From, o.To)
		}
	}
	for _, f := range m.course.Faults {
		cutOff := f.HitsClients() && slices.ContainsFunc(f.Links, func(link [2]string) bool { return slices.Contains(link[:], node) })
		if node == "" || cutOff || f.HampersDisk() && f.Affects(node) {
			add(f.From, f.End())
		}
	}
	return all
}

// judgeAlways prefers a failure at a time when no process waited for a processor. If there is only another, it rests on such a time.
func (m *metricRules) judgeAlways(w *metric.Watch) (o metric.Outcome, restsOn string) {
	outages := m.metricOutages()
	if o = m.despite(outages, w); o.Verdict != check.Fail {
		return o, ""
	}
	waits := slices.DeleteFunc(m.cpu.lostToWaits(), func(s span) bool { return s.length() < m.starvation() })
	for _, s := range append(waits, m.cpu.starvedSpans()...) {
		for _, node := range w.Nodes {
			outages = append(outages, metric.Outage{Node: node, From: s.from, To: s.to})
		}
	}
	if calm := m.despite(outages, w); calm.Verdict == check.Fail {
		return calm, ""
	}
	return o, excuseCPUMetric
}

// metricOutages returns the times in which the metrics of a node prove nothing.
func (m *metricRules) metricOutages() (all []metric.Outage) {
	for _, f := range m.course.Faults {
		if !f.Kills() && f.Then != check.ThenStall && !slices.Contains([]string{check.FaultPause, check.FaultDamage}, f.Kind) {
			continue
		}
		for _, n := range m.course.Nodes {
			if f.Affects(n.ID) {
				all = append(all, metric.Outage{Node: n.ID, From: f.From, To: f.End()})
			}
		}
	}
	for _, e := range m.course.Exits { // an exit is noticed late
		all = append(all, metric.Outage{Node: e.Node, From: e.Mono - int64(metric.Grace), To: cmp.Or(e.Back, math.MaxInt64)})
	}
	return all
}

// despite judges a rule that must hold at all times but these.
func (m *metricRules) despite(outages []metric.Outage, w *metric.Watch) metric.Outcome {
	if across, broken := w.Across(m.course.Skips, outages); broken {
		return across
	}
	return w.Always(slices.Concat(outages, m.unscraped()))
}

// unscraped returns the skips, in which no metrics are read.
func (m *metricRules) unscraped() (all []metric.Outage) {
	for _, s := range m.course.Skips {
		for _, n := range m.course.Nodes {
			all = append(all, metric.Outage{Node: n.ID, From: s.From, To: s.To})
		}
	}
	return all
}

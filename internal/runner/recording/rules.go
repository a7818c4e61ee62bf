package recording

import (
	"context"
	"os"
	"slices"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/check"
	"whitewater/internal/check/metric"
	"whitewater/internal/evidence/observe"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/runner/activity"
	"whitewater/pkg/harness/record"
)

const (
	// ruleInterval is the time between two samples for the rules about metrics. In a long run it grows to sparsestRuleScrapes.
	ruleInterval        = 200 * time.Millisecond
	sparsestRuleScrapes = time.Second
	// mostPatiences limits the wait for a rule whose values keep coming closer to it.
	mostPatiences = 3
)

// Rules records the series that the rules of the system file name.
type Rules struct {
	stage   *stage.Stage
	record  *Recorder
	rules   []metric.Rule
	file    *os.File
	scraper *observe.Scraper
}

// StartRules starts to record, for a cluster of so many nodes. It returns nil if the system has no rules.
func (r *Recorder) StartRules(on *stage.Stage, nodes int) (*Rules, error) {
	s := &Rules{stage: on, record: r, rules: on.System.MetricRules(nodes)}
	if len(s.rules) == 0 {
		return nil, nil
	}
	var err error
	if s.file, err = r.create(runfolder.RuleSamplesFile); err != nil {
		return nil, err
	}
	return s, s.start(false)
}

// start starts a scraper. With "keep", its samples also stay in memory.
func (s *Rules) start(keep bool) (err error) {
	s.stage.AroundSkip = metric.Grace + 3*ruleInterval
	c := s.stage.Cluster
	s.scraper, err = observe.NewScraper(observe.ScraperOptions{
		Select: new(metric.Wanted(s.rules)), Interval: ruleInterval, MaxInterval: sparsestRuleScrapes, Timeout: scrapeTime,
		Record: s.file, Forget: !keep, Logger: s.stage.Log, TLS: c.Caller.TLS,
		Targets: func() (all []observe.Target) {
			for _, e := range c.Endpoints() {
				if stage.IsRunning(e) && !c.IsSkipping() && slices.ContainsFunc(s.rules, func(r metric.Rule) bool { return slices.Contains(r.Nodes, e.ID) }) {
					all = append(all, observe.Target{Node: e.ID, URL: e.Prometheus})
				}
			}
			return all
		},
	})
	return err
}

// Stop ends the recording. It does nothing if s is nil.
func (s *Rules) Stop() {
	if s != nil && s.scraper != nil {
		s.scraper.Stop()
	}
}

// Recovery describes a cluster that has recovered.
type Recovery struct {
	Members  func() []string // the nodes that belong to it now
	Patience time.Duration   // how long a rule may stay broken without coming closer
	Timeouts Timeouts
	Doing    *activity.Stack
}

// Timeouts are the long ones of the system, after which a broken rule may still come to hold.
type Timeouts interface {
	Pending() bool
	Pass(ctx context.Context, why string)
}

// Settle watches a cluster that has recovered, until the rules for that time hold or have had their time. It ends the recording.
func (s *Rules) Settle(ctx context.Context, r Recovery) error {
	if s == nil {
		return nil
	}
	s.Stop()
	nodes, _ := s.stage.Ledger.SplitDamaged(r.Members())
	span := runfolder.Settling{From: record.Monotonic(), Nodes: nodes}
	if err := s.start(true); err != nil {
		return err
	}
	defer s.Stop() // the nodes are about to end
	var waits []*ruleWait
	for _, rule := range s.rules {
		waits = append(waits, &ruleWait{rule: rule, patience: r.Patience, healed: s.lastHealed()})
	}
	all := slices.Clone(waits)
	defer r.Doing.Wait("the rules about metrics to hold", r.Patience)()
	for len(waits) > 0 {
		if sleep.For(ctx, ruleInterval) != nil {
			return nil
		}
		span.To = record.Monotonic()
		samples := s.scraper.Samples()
		waits = slices.DeleteFunc(waits, func(w *ruleWait) bool { return w.over(span, samples) })
	}
	if r.Timeouts.Pending() && slices.ContainsFunc(all, func(w *ruleWait) bool { return w.broken }) {
		r.Timeouts.Pass(ctx, "a metric rule is still broken")
		return s.Settle(ctx, r)
	}
	s.stage.Journal.Add(runfolder.Entry{Settling: &span})
	return nil
}

// lastHealed returns when the last fault ended, or else when the nodes were first ready.
func (s *Rules) lastHealed() int64 {
	s.record.mu.Lock()
	last := s.record.state.Ready
	s.record.mu.Unlock()
	for _, f := range s.stage.Ledger.Faults() {
		last = max(last, f.To)
	}
	return last
}

// ruleWait is the wait for one rule after recovery.
type ruleWait struct {
	rule     metric.Rule
	patience time.Duration
	healed   int64
	broken   bool          // at the last look
	closest  float64       // the least distance from the rule so far; 0: none has been seen
	progress time.Duration // when that was reached
}

// over reports whether the run may end as far as this rule is concerned.
func (w *ruleWait) over(span runfolder.Settling, samples map[string][]observe.Sample) bool {
	least := w.rule.Window() + 3*ruleInterval
	if !w.rule.AfterRecovery { // even the shortest run must show it once on nodes that are up
		unread := slices.ContainsFunc(span.Nodes, func(n string) bool {
			return slices.Contains(w.rule.Nodes, n) && !slices.ContainsFunc(samples[n], func(s observe.Sample) bool { return s.Err == "" })
		})
		since := time.Duration(span.To - w.healed)
		return since >= metric.Grace+least && (!unread || since >= w.patience)
	}
	watch := metric.NewWatch(w.rule)
	for _, ofNode := range samples {
		for _, sample := range ofNode {
			watch.Add(sample)
		}
	}
	now, waited := watch.Recovered(span.From, span.Nodes), time.Duration(span.To-span.From)-least
	if w.broken = now.Verdict == check.Fail; w.broken && (w.closest == 0 || now.Distance < w.closest) {
		w.closest, w.progress = now.Distance, waited
	}
	return now.Verdict == check.Pass || waited-w.progress >= w.patience || waited >= mostPatiences*w.patience
}

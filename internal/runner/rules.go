package runner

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
	"whitewater/pkg/harness/record"
)

const (
	// ruleInterval is the time between two samples for the rules about metrics. In a long run it grows to sparsestRuleScrapes.
	ruleInterval        = 200 * time.Millisecond
	sparsestRuleScrapes = time.Second
	// mostPatiences limits the wait for a rule whose values keep coming closer to it.
	mostPatiences = 3
)

// ruleScraper records the series that the rules of the system file name.
type ruleScraper struct {
	run     *run
	rules   []metric.Rule
	file    *os.File
	scraper *observe.Scraper
}

// scrapeForRules starts to record. It returns nil if the system has no rules.
func (r *run) scrapeForRules() (*ruleScraper, error) {
	s := &ruleScraper{run: r, rules: r.o.System.MetricRules(r.plan.Cluster.Nodes + r.plan.Cluster.Spares)}
	if len(s.rules) == 0 {
		return nil, nil
	}
	var err error
	if s.file, err = r.record.create(runfolder.RuleSamplesFile); err != nil {
		return nil, err
	}
	return s, s.start(false)
}

// start starts a scraper. With "keep", its samples also stay in memory.
func (s *ruleScraper) start(keep bool) (err error) {
	s.run.stage.AroundSkip = metric.Grace + 3*ruleInterval
	c := s.run.stage.Cluster
	s.scraper, err = observe.NewScraper(observe.ScraperOptions{
		Select: new(metric.Wanted(s.rules)), Interval: ruleInterval, MaxInterval: sparsestRuleScrapes, Timeout: scrapeTime,
		Record: s.file, Forget: !keep, Logger: s.run.stage.Log, TLS: c.Caller.TLS,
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

func (s *ruleScraper) stop() {
	if s != nil && s.scraper != nil {
		s.scraper.Stop()
	}
}

// settle watches a cluster that has recovered, until the rules for that time hold or have had their time. It ends the recording.
func (s *ruleScraper) settle(ctx context.Context, recovered bool) error {
	if s.stop(); s == nil || !recovered {
		return nil
	}
	r := s.run
	nodes, _ := r.stage.Ledger.SplitDamaged(r.members())
	span := runfolder.Settling{From: record.Monotonic(), Nodes: nodes}
	if err := s.start(true); err != nil {
		return err
	}
	defer s.stop() // the nodes are about to end
	var waits []*ruleWait
	for _, rule := range s.rules {
		waits = append(waits, &ruleWait{rule: rule, patience: r.plan.Expect.Recovery.Or(r.o.System.Patience()), healed: r.lastHealed()})
	}
	all := slices.Clone(waits)
	defer r.watch.doing.Wait("the rules about metrics to hold", all[0].patience)()
	for len(waits) > 0 {
		if sleep.For(ctx, ruleInterval) != nil {
			return nil
		}
		span.To = record.Monotonic()
		samples := s.scraper.Samples()
		waits = slices.DeleteFunc(waits, func(w *ruleWait) bool { return w.over(span, samples) })
	}
	if r.timeouts.Pending() && slices.ContainsFunc(all, func(w *ruleWait) bool { return w.broken }) {
		r.timeouts.Pass(ctx, "a metric rule is still broken")
		return s.settle(ctx, recovered)
	}
	r.stage.Journal.Add(runfolder.Entry{Settling: &span})
	return nil
}

// lastHealed returns when the last fault ended, or else when the nodes were first ready.
func (r *run) lastHealed() int64 {
	r.record.mu.Lock()
	last := r.record.state.Ready
	r.record.mu.Unlock()
	for _, f := range r.stage.Ledger.Faults() {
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

package recording

import (
	"context"
	"sync"
	"time"

	"whitewater/internal/evidence/observe"
	"whitewater/internal/network"
	"whitewater/internal/plan"
	"whitewater/internal/plan/stage"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/pkg/chaos/witness"
)

// scrapeTime is long, so that scrapes do not time out on a busy machine.
const scrapeTime = 3 * time.Second

// sparsestScrapes is the time between two samples late in a long run. Counters lose nothing by it, and a node is also sampled before a kill.
const sparsestScrapes = 5 * time.Second

// scrapesBesideEvents is the time between two samples of nodes with an event log. That log has every term and commit, and such nodes
// report their busiest second of heartbeats themselves. Scrapes are the largest cost of watching a cluster.
const scrapesBesideEvents = time.Second

// scrapeInterval returns the time between the first samples; 0: the default. A hunt would spend a tenth of its processor time on the
// proxy's metrics, of which only the last sample is judged unless the nodes have metrics, too.
func scrapeInterval(p *plan.Plan, sys *system.System) time.Duration {
	if p.BestEffort && sys.Metrics == "" && !p.CheckHeartbeats {
		return sparsestScrapes
	}
	proxyCountsHeartbeats := p.CheckHeartbeats && !sys.Has(system.EventLog)
	if sys.LogsRoles() && !proxyCountsHeartbeats {
		return scrapesBesideEvents
	}
	return 0
}

// Metrics records the metrics of the proxy and the nodes. Until Start, its methods do nothing.
type Metrics struct {
	stage   *stage.Stage
	scraper *observe.Scraper
}

// Start begins to take samples.
func (m *Metrics) Start(r *Recorder, s *stage.Stage, p *plan.Plan) (err error) {
	m.stage = s
	m.scraper, err = observe.NewScraper(observe.ScraperOptions{
		Targets: m.targets, Interval: scrapeInterval(p, s.System), Timeout: scrapeTime, MaxInterval: sparsestScrapes,
		Record: r.samples, Forget: true, Logger: s.Log, TLS: s.Cluster.Caller.TLS,
	})
	return err
}

// Stop ends the recording.
func (m *Metrics) Stop() {
	if m.scraper != nil {
		m.scraper.Stop()
	}
}

// ScrapeProxy takes a last sample of the proxy, if there is one.
func (m *Metrics) ScrapeProxy(ctx context.Context) error {
	if m.scraper == nil || !hasControl(m.stage) {
		return nil
	}
	_, err := m.scraper.ScrapeNow(ctx, runfolder.ProxyName)
	return err
}

// hasControl reports whether a network has started that has metrics and a witness.
func hasControl(s *stage.Stage) bool {
	return s.Cluster != nil && s.Cluster.Network().Abilities().Has(network.Control)
}

// targets returns the proxy and the running nodes.
func (m *Metrics) targets() []observe.Target {
	var all []observe.Target
	if hasControl(m.stage) {
		all = append(all, observe.Target{Node: runfolder.ProxyName, URL: m.stage.Cluster.ProxyURL() + "/metrics", Token: m.stage.Net.Token})
	}
	for _, e := range m.stage.Cluster.Endpoints() {
		if stage.IsRunning(e) && e.Metrics != "" && !m.stage.Cluster.IsSkipping() {
			all = append(all, observe.Target{Node: e.ID, URL: e.Metrics})
		}
	}
	return all
}

// ScrapeNodes takes a last sample of nodes that are about to end. If a node does not answer, the sample has an error.
func (m *Metrics) ScrapeNodes(nodes []string) {
	if m.scraper == nil {
		return
	}
	var wait sync.WaitGroup
	for _, n := range nodes {
		wait.Go(func() {
			if _, err := m.scraper.ScrapeNow(context.Background(), n); err != nil {
				m.stage.Log.Debug("no last sample", "node", n, "err", err)
			}
		})
	}
	wait.Wait()
}

// FetchWitness stores what the proxy's witness has seen so far, for a system whose events can be compared with that.
func (r *Recorder) FetchWitness(ctx context.Context, s *stage.Stage) {
	if !s.System.Has(system.EventLog) || !hasControl(s) {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, scrapeTime)
	defer cancel()
	report, err := witness.Fetch(ctx, s.Net.Client)
	if err == nil {
		err = r.writeJSON(runfolder.WitnessFile, report)
	}
	if err != nil {
		s.Log.Warn("no report of the proxy's witness", "err", err)
	}
}

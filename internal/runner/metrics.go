package runner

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

// scrapeInterval returns the time between the first samples; 0: the default. A hunt would spend a tenth of its processor time on the
// proxy's metrics, of which only the last sample is judged unless the nodes have metrics, too.
func scrapeInterval(p *plan.Plan, sys *system.System) time.Duration {
	if p.BestEffort && sys.Metrics == "" && !p.CheckHeartbeats {
		return sparsestScrapes
	}
	return 0
}

// hasControl reports whether a network has started that has metrics and a witness.
func (r *run) hasControl() bool {
	return r.stage.Cluster != nil && r.stage.Cluster.Network().Abilities().Has(network.Control)
}

// scraped returns the scraper's targets: the proxy and the running nodes.
func (r *run) scraped() []observe.Target {
	var all []observe.Target
	if r.hasControl() {
		all = append(all, observe.Target{Node: runfolder.ProxyName, URL: r.stage.Cluster.ProxyURL() + "/metrics", Token: r.stage.Net.Token})
	}
	for _, e := range r.stage.Cluster.Endpoints() {
		if stage.IsRunning(e) && e.Metrics != "" && !r.stage.Cluster.IsSkipping() {
			all = append(all, observe.Target{Node: e.ID, URL: e.Metrics})
		}
	}
	return all
}

// scrapeNodes takes a last sample of nodes that are about to end. If a node does not answer, the sample has an error.
func (r *run) scrapeNodes(nodes []string) {
	if r.scraper == nil {
		return
	}
	var wait sync.WaitGroup
	for _, n := range nodes {
		wait.Go(func() {
			if _, err := r.scraper.ScrapeNow(context.Background(), n); err != nil {
				r.stage.Log.Debug("no last sample", "node", n, "err", err)
			}
		})
	}
	wait.Wait()
}

// fetchWitness stores what the proxy's witness has seen so far, for a system whose events can be compared with that.
func (r *run) fetchWitness(ctx context.Context) {
	if !r.o.System.Has(system.EventLog) || !r.hasControl() {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, scrapeTime)
	defer cancel()
	report, err := witness.Fetch(ctx, r.stage.Net.Client)
	if err == nil {
		err = r.record.writeJSON(runfolder.WitnessFile, report)
	}
	if err != nil {
		r.stage.Log.Warn("no report of the proxy's witness", "err", err)
	}
}

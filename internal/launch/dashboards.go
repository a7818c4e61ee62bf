package launch

import (
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"whitewater/internal/cluster"
	"whitewater/internal/evidence/observe"
	"whitewater/internal/report/dashboards"
	"whitewater/internal/report/terminal"
	"whitewater/internal/runner"
	"whitewater/pkg/harness/load"
)

// joinDashboards lets make watch see the scenarios, if it runs in this folder. Its Prometheus cannot reach nodes on machines of their own.
func (s *Launcher) joinDashboards(ctx context.Context, out io.Writer, screen *terminal.Terminal) (leave func()) {
	canShow := s.System.Metrics != "" && !s.System.Machines && s.Watch == nil
	if !canShow || !dashboards.IsWatched(dashboards.Folder) {
		return func() {}
	}
	fmt.Fprintln(out, "        (make watch is running: each scenario waits a few seconds for its Prometheus)")
	relay, err := dashboards.Open(ctx, dashboards.Folder)
	if err != nil {
		if ctx.Err() == nil {
			screen.Warn("make watch will not show the scenarios: " + err.Error())
		}
		return func() {}
	}
	s.dashboards = relay
	return relay.Close
}

// warnOfGaps says which scenarios the Prometheus of make watch has not scraped in time.
func (s *Launcher) warnOfGaps(screen *terminal.Terminal) {
	if s.dashboards == nil {
		return
	}
	gaps := s.dashboards.Gaps()
	if len(gaps) == 0 {
		return
	}
	screen.Warn(fmt.Sprintf("make watch has not scraped these scenarios in time, so their dashboards may be incomplete: %s. "+
		"Check that it still runs, or run fewer scenarios at once", describeGaps(gaps)))
}

func describeGaps(gaps map[string]time.Duration) string {
	var all []string
	for _, name := range slices.Sorted(maps.Keys(gaps)) {
		all = append(all, fmt.Sprintf("%s (a gap of %.0f s)", name, gaps[name].Seconds()))
	}
	return strings.Join(all, ", ")
}

// watcherOf returns what watches the cluster of a scenario; nil: nothing does.
func (s *Launcher) watcherOf(ctx context.Context, scenario string) func(runner.Live) (runner.Observer, error) {
	if s.dashboards == nil {
		return s.Watch
	}
	return func(live runner.Live) (runner.Observer, error) {
		shown := &dashboards.Cluster{Name: scenario, Nodes: func() []observe.Target { return metricPages(live.Cluster) }}
		elections := &electionCounter{snapshot: live.Cluster.Snapshot}
		shown.Churn = elections.count
		if live.Proxy != nil {
			shown.Proxy = &observe.Target{URL: live.Cluster.ProxyURL() + "/metrics", Token: live.Proxy.Token}
		}
		return shownCluster{elections: elections, hide: s.dashboards.Show(ctx, shown)}, nil
	}
}

func metricPages(c *cluster.Cluster) []observe.Target {
	var pages []observe.Target
	for _, e := range c.Endpoints() {
		switch {
		case !e.Started:
		case e.State == cluster.Running:
			pages = append(pages, observe.Target{Node: e.ID, URL: e.Metrics})
		default:
			pages = append(pages, observe.Target{Node: e.ID})
		}
	}
	return pages
}

// shownCluster is a [runner.LoadObserver] that only needs to know when the load and the nodes end.
type shownCluster struct {
	elections *electionCounter
	hide      func()
}

func (shownCluster) Done(load.Operation)      {}
func (shownCluster) Progress(runner.Progress) {}
func (c shownCluster) LoadEnded()             { c.elections.stop() }
func (c shownCluster) Close()                 { c.hide() }

package launch

import (
	"context"
	"fmt"
	"io"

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

// watcherOf returns what watches the cluster of a scenario; nil: nothing does.
func (s *Launcher) watcherOf(ctx context.Context, scenario string) func(runner.Live) (runner.Observer, error) {
	if s.dashboards == nil {
		return s.Watch
	}
	return func(live runner.Live) (runner.Observer, error) {
		shown := &dashboards.Cluster{Name: scenario, Nodes: func() []observe.Target { return metricPages(live.Cluster) }}
		if live.Proxy != nil {
			shown.Proxy = &observe.Target{URL: live.Cluster.ProxyURL() + "/metrics", Token: live.Proxy.Token}
		}
		return shownCluster{s.dashboards.Show(ctx, shown)}, nil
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

// shownCluster is a [runner.Observer] that only needs to know when the nodes end.
type shownCluster struct{ hide func() }

func (shownCluster) Done(load.Operation)      {}
func (shownCluster) Progress(runner.Progress) {}
func (c shownCluster) Close()                 { c.hide() }

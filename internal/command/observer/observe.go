package observer

import (
	"context"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	"whitewater/internal/base/sleep"
	"whitewater/internal/check"
	"whitewater/internal/evidence/churn"
	"whitewater/internal/evidence/observe"
	"whitewater/pkg/harness/record"
)

// Observe watches a cluster, and prints its nodes, the findings and the verdict. If ctx ends early, it judges what it has seen, but
// does not pass.
func Observe(ctx context.Context, o Options, out io.Writer) (check.Verdict, error) {
	if err := o.validate(); err != nil {
		return check.Unknown, err
	}
	nodes, err := o.nodes()
	if err != nil {
		return check.Unknown, err
	}
	c, err := newClient(o)
	if err != nil {
		return check.Unknown, err
	}
	defer c.http.CloseIdleConnections()
	fmt.Fprintf(out, "waiting up to %v for the nodes and a leader, then watching for %v\n", o.Wait, o.For)
	if err := awaitCluster(ctx, c, nodes, o.Wait); err != nil {
		return check.Unknown, err
	}
	folder, err := createFolder(o.Out)
	if err != nil {
		return check.Unknown, err
	}
	seen, err := watch(ctx, c, nodes, o)
	if err != nil {
		return check.Unknown, err
	}
	findings := judge(context.WithoutCancel(ctx), seen)
	_, err = io.WriteString(out, nodeTable(seen)+"\n"+findingTable(findings)+"\n"+conclusion(findings)+"\n")
	verdict := check.Worst(findings)
	if err != nil || folder == "" {
		return verdict, err
	}
	report, err := writeFolder(seen, resultOf(seen, findings, folder))
	if err != nil {
		return verdict, err
	}
	_, err = fmt.Fprintln(out, "report: ", report)
	return verdict, err
}

// watch scrapes the nodes that have answered. The others stay out, because they may belong to another cluster.
func watch(ctx context.Context, c *client, nodes []node, o Options) (*observation, error) {
	seen := &observation{nodes: nodes, run: &check.Run{OnlyMetrics: true}}
	answered := answering(nodes)
	watched := slices.DeleteFunc(answering(nodes), func(n node) bool { return n.isStranger })
	if len(watched) == 0 {
		return seen, nil
	}
	var targets []observe.Target
	for _, n := range watched {
		seen.run.Nodes = append(seen.run.Nodes, n.name)
		targets = append(targets, observe.Target{Node: n.name, URL: n.url + "/metrics", Token: c.token})
	}
	scraper, err := observe.NewScraper(observe.ScraperOptions{
		Targets:     func() []observe.Target { return targets },
		Names:       judgedMetrics(),
		Timeout:     patience,
		MaxInterval: o.For, // so that the samples of many days fit into memory
		TLS:         c.trust,
	})
	if err != nil {
		return nil, err
	}
	defer scraper.Stop()
	elections, err := churn.Watch(func() []observe.Target { return targets }, c.trust)
	if err != nil {
		return nil, err
	}
	defer elections.Stop()
	uninterrupted := context.WithoutCancel(ctx)
	scrapeAll(uninterrupted, scraper, seen.run.Nodes) // before the start, so that earlier commits do not count as progress
	elections.Begin(uninterrupted)
	seen.run.Start = record.Monotonic()
	if o.WriteKey != "" && ctx.Err() == nil {
		seen.writes = writeUntil(ctx, c, watched, o.WriteKey, time.Now().Add(o.For))
	} else {
		_ = sleep.For(ctx, o.For) // the next line notes an interruption
	}
	seen.interrupted = ctx.Err() != nil
	elections.Sync(uninterrupted)
	seen.churn = elections.Churn()
	seen.reigns = elections.Reigns()
	scrapeAll(uninterrupted, scraper, seen.run.Nodes)
	seen.run.Samples = scraper.Samples()
	seen.run.End = record.Monotonic()
	identify(uninterrupted, c, answered) // a member may have joined
	seen.members = membersOf(slices.Concat(nodes, answered))
	seen.cluster = merge(answered)
	return seen, nil
}

func scrapeAll(ctx context.Context, scraper *observe.Scraper, names []string) {
	var scrapes sync.WaitGroup
	for _, name := range names {
		scrapes.Go(func() { _, _ = scraper.ScrapeNow(ctx, name) }) // the sample keeps the error
	}
	scrapes.Wait()
}

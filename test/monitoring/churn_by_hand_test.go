package monitoring_test

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"whitewater/cmd/cmdtest"
	"whitewater/internal/cluster"
	"whitewater/internal/command/observer"
	"whitewater/internal/evidence/churn"
	"whitewater/internal/evidence/observe"
	"whitewater/internal/report/console"
)

// TestChurnByHandIsCounted moves the leadership much faster than anyone scrapes. The nodes' event logs have the true counts.
func TestChurnByHandIsCounted(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("Prometheus begins to scrape only after 5 s")
	}
	findPrometheus(t)
	c := startCluster(t, cluster.Options{Flags: map[string]string{"election-timeout": "2s"}})
	p := startPrometheus(t, c.targets())
	p.await("the first write", func() bool { return c.writeTwice("n1") })
	page, err := console.New(console.Options{System: c.system, Cluster: c.Cluster, Proxy: c.network.Client, Token: "token"})
	c.do(err)
	defer page.Close()
	endObservation := c.observe()
	p.await("the dashboard to begin", func() bool { return p.churnOf(clusterName) != nil })
	// The panels count from step to step, so a node must have a sample in an earlier step than its wins.
	p.await("a step with all nodes", func() bool { return len(p.now(`raft_term offset 1s`)) == len(c.Nodes()) })
	p.await("the console to begin", func() bool { return consoleChurn(t, page) != nil })
	p.await("observe to begin", func() bool { return len(p.now(`raft_commit_index > 20`)) > 0 })
	if early := c.churnOfEvents(); early.Elections() > 0 {
		cmdtest.SkipOnBusyHost(t, fmt.Sprint("before the transfers, there were ", early))
	}

	for c.churnOfEvents().LeaderChanges < 30 {
		c.request(http.MethodPost, "n1", "/v1/leader/transfer", "{}", http.Header{})
	}

	agrees := func(got *churn.Churn) bool {
		want := c.churnOfEvents()
		return got != nil && got.LeaderChanges == want.LeaderChanges && got.WithoutWinner == want.WithoutWinner
	}
	p.await("the console to agree with the events", func() bool { return agrees(consoleChurn(t, page)) })
	p.await("the dashboard to agree with the events", func() bool { return agrees(p.churnOf(clusterName)) })
	if got := endObservation(); !agrees(got) {
		t.Errorf("harness observe has %v, and the events have %v", got, c.churnOfEvents())
	}
}

// observe starts harness observe, which writes once it watches. The returned function ends it.
func (c *nodes) observe() func() *churn.Churn {
	options := observer.Options{For: time.Hour, Wait: patience, Out: c.t.TempDir(), WriteKey: "probe"}
	for _, e := range c.Endpoints() {
		options.Addresses = append(options.Addresses, e.URL)
	}
	ctx, interrupt := context.WithCancel(c.t.Context())
	var observing sync.WaitGroup
	c.t.Cleanup(observing.Wait)
	observing.Go(func() {
		if _, err := observer.Observe(ctx, options, io.Discard); err != nil {
			c.t.Error(err)
		}
	})
	return func() *churn.Churn {
		interrupt()
		observing.Wait()
		return readResult(c.t, filepath.Join(options.Out, "*")).Churn
	}
}

// churnOfEvents counts the terms after the first leader's in the nodes' event logs.
func (c *nodes) churnOfEvents() churn.Churn {
	var firstWon, highest uint64
	wins := 0
	for _, id := range c.Nodes() {
		c.do(observe.EachEvent(c.EventLog(id), func(e observe.Event) {
			highest = max(highest, e.Term)
			if e.Event != observe.EventRole || e.Role != observe.RoleLeader {
				return
			}
			wins++
			if firstWon == 0 || e.Term < firstWon {
				firstWon = e.Term
			}
		}))
	}
	return churn.Churn{LeaderChanges: wins - 1, WithoutWinner: int(highest-firstWon) - (wins - 1)}
}

package monitoring_test

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"log/slog"
	"net/http"
	"strings"
	"testing"
	"time"

	"whitewater/cmd/cmdtest"
	"whitewater/examples"
	"whitewater/internal/cluster"
	"whitewater/internal/cluster/proxy"
	"whitewater/internal/driver/raftnode"
	"whitewater/internal/system"
	"whitewater/pkg/harness/load"
)

// clusterName is the value of the target label cluster.
const clusterName = "deploy-test"

// patience is how long anything may take, because the machine may be busy with other tests.
const patience = time.Minute

// nodes are three raftnode processes behind a chaosproxy.
type nodes struct {
	*cluster.Cluster
	t       *testing.T
	system  *system.System
	network proxy.Control
	client  *http.Client
}

// startCluster starts a cluster that ends with the test. Options that are the same for all tests need not be set.
func startCluster(t *testing.T, o cluster.Options) *nodes {
	t.Helper()
	text, err := examples.Files.ReadFile("raftnode.yaml")
	if err != nil {
		t.Fatal(err)
	}
	if o.System, err = system.Parse("raftnode.yaml", text); err != nil {
		t.Fatal(err)
	}
	c := &nodes{t: t, system: o.System, client: &http.Client{Timeout: 5 * time.Second, Transport: &http.Transport{DisableKeepAlives: true}}}
	o.Dir, o.Nodes, o.ClusterID, o.ReadyTimeout = t.TempDir(), 3, clusterName, patience
	o.Bin = cmdtest.Bin(t)
	o.Connect = func(url string) cluster.Proxy {
		c.network = proxy.Connect(url, "")
		return c.network
	}
	if c.Cluster, err = cluster.Start(t.Context(), o); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		c.network.Close()
		if err := c.Close(); err != nil {
			t.Error(err)
		}
	})
	if err := c.network.WatchHeartbeats(t.Context(), o.System.Heartbeat); err != nil {
		t.Fatal(err)
	}
	return c
}

// operate puts a load of about rate operations a second on the cluster until the test ends.
func (c *nodes) operate(rate float64) {
	c.t.Helper()
	l, err := load.Start(c.t.Context(), load.Options{
		Driver: raftnode.RaftNode{Logger: slog.New(slog.DiscardHandler)}, Clients: 3, Rate: rate,
	}, func() []load.Node {
		var all []load.Node
		for _, e := range c.Endpoints() {
			all = append(all, load.Node{ID: e.ID, URL: e.URL})
		}
		return all
	})
	if err != nil {
		c.t.Fatal(err)
	}
	c.t.Cleanup(func() {
		l.Stop()
		if err := l.Err(); err != nil {
			c.t.Error(err)
		}
	})
}

// targets returns the targets for Prometheus, with the labels that the harness gives them.
func (c *nodes) targets() []targetGroup {
	target := func(url, job string) targetGroup {
		return targetGroup{
			Targets: []string{strings.TrimPrefix(url, "http://")},
			Labels:  map[string]string{"job": job, "cluster": clusterName},
		}
	}
	groups := []targetGroup{target(c.ProxyURL(), "chaosproxy")}
	for _, e := range c.Endpoints() {
		node := target(e.URL, "raft")
		node.Labels["node"] = e.ID
		groups = append(groups, node)
	}
	return groups
}

// do ends the test if an action on nodes failed.
func (c *nodes) do(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

func (c *nodes) kill(ids ...string) { c.t.Helper(); c.do(c.Kill(ids)) }

func (c *nodes) restart(ids ...string) { c.t.Helper(); c.do(c.Restart(c.t.Context(), ids)) }

// others returns all nodes but one.
func (c *nodes) others(than string) []string {
	var ids []string
	for _, id := range c.Nodes() {
		if id != than {
			ids = append(ids, id)
		}
	}
	return ids
}

// running returns the nodes whose processes run.
func (c *nodes) running() []string {
	var ids []string
	for _, e := range c.Endpoints() {
		if e.State == cluster.Running {
			ids = append(ids, e.ID)
		}
	}
	return ids
}

// url returns the address of a node for clients.
func (c *nodes) url(node string) string {
	for _, e := range c.Endpoints() {
		if e.ID == node {
			return e.URL
		}
	}
	c.t.Fatalf("no node is called %s", node)
	return ""
}

// request sends a request to a node. It returns the body of the response, or false if the cluster has no leader or loses it.
func (c *nodes) request(method, node, path, body string, header http.Header) ([]byte, bool) {
	c.t.Helper()
	ctx, cancel := context.WithTimeout(c.t.Context(), patience)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, method, c.url(node)+path, strings.NewReader(body))
	if err != nil {
		c.t.Fatal(err)
	}
	request.Header = header
	response, err := c.client.Do(request)
	if err != nil {
		c.t.Fatal(err)
	}
	defer response.Body.Close()
	received, err := io.ReadAll(response.Body)
	if response.StatusCode == http.StatusServiceUnavailable || response.StatusCode == http.StatusGatewayTimeout {
		return nil, false
	}
	if err != nil || response.StatusCode >= http.StatusMultipleChoices {
		c.t.Fatalf("%s %s of %s: %s: %s %v", method, path, node, response.Status, bytes.TrimSpace(received), err)
	}
	return received, true
}

// writeTwice sends the same write of a session twice. It returns false if the cluster had no leader for one of them.
func (c *nodes) writeTwice(node string) bool {
	c.t.Helper()
	answer, ok := c.request(http.MethodPost, node, "/v1/sessions", "", http.Header{})
	if !ok {
		return false
	}
	var created struct {
		Session string `json:"session"`
	}
	if err := json.Unmarshal(answer, &created); err != nil {
		c.t.Fatal(err)
	}
	for range 2 {
		if _, ok := c.request(http.MethodPut, node, "/v1/kv/twice", "x", http.Header{"Session-Id": {created.Session}, "Session-Seq": {"1"}}); !ok {
			return false
		}
	}
	return true
}

package main

import (
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// Two wiped founders found the cluster again. The survivor reports that and keeps its data, and they stop for good.
func TestLostDisks_TheSurvivorKeepsItsData(t *testing.T) {
	if testing.Short() {
		t.Skip("founds three clusters")
	}
	c := newCluster(t, "--snapshot-entries", "5", "--snapshot-keep", "1")
	c.awaitDirectories()
	c.want("n3", "PUT", "/v1/kv/colour", "red", http.StatusOK)
	c.want("n3", "GET", "/v1/kv/colour", "", http.StatusOK)
	for id := range c.nodes {
		c.kill(id)
	}
	wiped := []string{"n1", "n2"}
	for _, id := range wiped {
		c.wipe(id)
		c.start(id)
	}
	for range 20 {
		c.want("n1", "PUT", "/v1/kv/colour", "blue", http.StatusOK)
	}
	c.run("n3", "--peers", c.peers(), "--fixed-peers", "--election-timeout", "1m") // so that the founders call it first
	for _, id := range wiped {
		if code, err := c.nodes[id].end(); err != nil || code != exitSettings {
			t.Fatalf("%s ended with %d, %v", id, code, err)
		}
	}
	_, ready := c.want("n3", "GET", "/readyz/cluster", "", http.StatusServiceUnavailable)
	expect(t, ready, "second cluster", "raftnode recover")
	if _, metrics := c.want("n3", "GET", "/metrics", "", http.StatusOK); strings.Contains(metrics, "raft_foreign_peers 0") {
		t.Error("the metric shows no foreign peer")
	}
	c.until("the survivor to log the second cluster", func() bool {
		logged, _ := os.ReadFile(c.nodes["n3"].stderr)
		return strings.Contains(string(logged), "peer belongs to a second cluster")
	})
	c.kill("n3")

	if code, err := c.launch("n1", "--peers", c.peers()).end(); err != nil || code != exitSettings {
		t.Errorf("after a restart, n1 ended with %d, %v", code, err)
	}
	if output, code := offline("recover", "--data-dir", filepath.Join(c.dir, "n3.raft"), "--yes"); code != exitOK {
		t.Fatalf("recover ended with %d: %s", code, output)
	}
	c.start("n3")
	if _, colour := c.want("n3", "GET", "/v1/kv/colour", "", http.StatusOK); colour != "red" {
		t.Errorf("the survivor has %q", colour)
	}
}

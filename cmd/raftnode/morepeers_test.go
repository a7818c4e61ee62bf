package main

import (
	"net/http"
	"os"
	"strings"
	"testing"
)

// soleFounder returns a cluster in which n1 has run alone and holds a key. n2 and n3 have addresses, and nothing runs.
func soleFounder(t *testing.T) *cluster {
	if testing.Short() {
		t.Skip("founds two clusters")
	}
	c := emptyCluster(t)
	c.relays["n1"] = newRelay(t)
	c.start("n1")
	c.want("n1", "PUT", "/v1/kv/colour", "red", http.StatusOK)
	c.kill("n1")
	c.relays["n2"], c.relays["n3"] = newRelay(t), newRelay(t)
	return c
}

// awaitText waits until the answer to a GET contains a text.
func (c *cluster) awaitText(id, path, text string) {
	c.t.Helper()
	c.until(id+" to say "+text, func() bool {
		_, answer := c.want(id, "GET", path, "", http.StatusOK)
		return strings.Contains(answer, text)
	})
}

func TestMorePeers_FoundNothingUntilTheOldNodeBeginsAgain(t *testing.T) {
	c := soleFounder(t)
	c.start("n1")
	for _, id := range []string{"n2", "n3"} {
		c.start(id)
		c.awaitText(id, "/v1/nodes", id+" founds no cluster")
		c.want(id, "GET", "/readyz/cluster", "", http.StatusServiceUnavailable)
	}
	c.awaitText("n1", "/v1/nodes", "n1 has met a second cluster with other members at n2, n3")
	c.until("n2 to log the remedies", func() bool {
		logged, _ := os.ReadFile(c.nodes["n2"].stderr)
		return strings.Contains(string(logged), "members --add. To begin again")
	})

	c.kill("n1")
	c.wipe("n1")
	c.start("n1")
	c.want("n2", "GET", "/v1/kv/colour", "", http.StatusNotFound)
}

func TestMorePeers_ASecondClusterIsReportedAndGoesOn(t *testing.T) {
	c := soleFounder(t)
	c.start("n2")
	c.start("n3")
	c.want("n2", "PUT", "/v1/kv/colour", "blue", http.StatusOK)
	c.start("n1")
	c.awaitText("n1", "/readyz/cluster", "second cluster")
	c.awaitText("n2", "/v1/nodes", "has met a second cluster with other members at n1")
	if _, metrics := c.want("n1", "GET", "/metrics", "", http.StatusOK); strings.Contains(metrics, "raft_foreign_peers 0") {
		t.Error("the metric shows no foreign peer")
	}
	for id, want := range map[string]string{"n1": "red", "n2": "blue"} {
		if _, colour := c.want(id, "GET", "/v1/kv/colour", "", http.StatusOK); colour != want {
			t.Errorf("%s has %q, want %q", id, colour, want)
		}
	}
}

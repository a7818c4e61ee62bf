package main

import (
	"net/http"
	"os"
	"strings"
	"testing"
)

// mistyped returns two founders that hold a key, and an unrelated cluster whose nodes are down. The founders' address of n3 is that of
// the other cluster's n3. Both have the same names, and so the same cluster id.
func mistyped(t *testing.T) (ours, theirs *cluster) {
	if testing.Short() {
		t.Skip("founds two clusters")
	}
	theirs = newCluster(t)
	theirs.awaitDirectories()
	for id := range theirs.nodes {
		theirs.kill(id)
	}
	ours = emptyCluster(t, "--election-timeout", "1500ms") // so that the others can start within the wait for evidence
	ours.relays = map[string]*relay{"n1": newRelay(t), "n2": newRelay(t), "n3": theirs.relays["n3"]}
	ours.start("n1")
	ours.start("n2")
	ours.want("n1", "PUT", "/v1/kv/colour", "red", http.StatusOK)
	return ours, theirs
}

func TestMistypedAddress_BothClustersGoOn(t *testing.T) {
	ours, theirs := mistyped(t)
	for _, id := range []string{"n1", "n2", "n3"} {
		theirs.start(id)
	}
	ours.awaitText("n1", "/v1/nodes", "unrelated to its own, at n3 ("+theirs.nodes["n3"].rpc+")")
	ours.want("n1", "PUT", "/v1/kv/colour", "green", http.StatusOK)
	theirs.want("n3", "GET", "/v1/kv/colour", "", http.StatusNotFound)
}

// A lone node of the other cluster looks like a survivor, so the founders stop.
func TestMistypedAddress_CorrectingItLiftsTheBar(t *testing.T) {
	ours, theirs := mistyped(t)
	wrong := "n3=" + theirs.relays["n3"].listener.Addr().String()
	wantStop := func(id string, p *process) {
		t.Helper()
		if code, err := p.end(); err != nil || code != exitSettings {
			t.Fatalf("%s ended with %d, %v", id, code, err)
		}
		logged, _ := os.ReadFile(p.stderr)
		lines := strings.Split(strings.TrimSpace(string(logged)), "\n")
		expect(t, lines[len(lines)-1], wrong+" in --peers leads to an unrelated cluster", "Or this node has lost its data")
	}
	theirs.start("n3")
	for _, id := range []string{"n1", "n2"} {
		wantStop(id, ours.nodes[id])
	}
	theirs.kill("n3")
	wantStop("n1", ours.launch("n1", "--peers", ours.peers()))
	delete(ours.relays, "n3") // leaving the name out is no correction
	wantStop("n1", ours.launch("n1", "--peers", ours.peers()))

	ours.relays["n3"] = newRelay(t)
	ours.start("n1")
	ours.start("n2")
	if _, colour := ours.want("n1", "GET", "/v1/kv/colour", "", http.StatusOK); colour != "red" {
		t.Errorf("the cluster has %q", colour)
	}
}

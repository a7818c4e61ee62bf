package main

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"whitewater/pkg/kv/overview"
	"whitewater/pkg/raft/protocol"
)

// soleLeader returns the view of a sound cluster of one node.
func soleLeader(cluster string) overview.Cluster {
	leader := overview.Node{ID: "n1", Suffrage: protocol.Voter, State: &overview.State{Role: "leader", Leader: "n1"}}
	return overview.Cluster{ID: cluster, Asked: "n1", Nodes: []overview.Node{leader}}
}

func TestStatus_NamesAnAddressThatRefuses(t *testing.T) {
	serve := func(status int, answer any) string {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.WriteHeader(status)
			_ = json.NewEncoder(w).Encode(answer) // the command reports a broken answer
		}))
		t.Cleanup(server.Close)
		return server.URL
	}
	refuses := serve(http.StatusUnauthorized, map[string]string{"error": "unauthorized", "outcome": "none"})
	output, _ := offline("status", "--url", serve(http.StatusOK, soleLeader("c"))+","+refuses)
	if want := refuses + " gave no status: the token is missing or wrong"; !strings.Contains(output, want) {
		t.Errorf("want %q in:\n%s", want, output)
	}
}

func TestStatus_PassesANeighbourOnTheDefaultPorts_UnlessItHasMetASecondCluster(t *testing.T) {
	views := []overview.Cluster{soleLeader("c"), soleLeader("other")}
	if c := overview.Merge(withoutNeighbours(views)); !c.Works() {
		t.Errorf("beside an unrelated cluster: %q", c.Problems)
	}
	views[1].Nodes[0].SecondCluster = &overview.SecondCluster{Peers: []protocol.NodeID{"n2"}}
	if c := overview.Merge(withoutNeighbours(views)); c.Works() {
		t.Error("a split cluster passes")
	}
}

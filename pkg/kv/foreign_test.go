package kv

import (
	"testing"

	"whitewater/pkg/raft/protocol"
)

func TestSecondCluster_MakesOnlyANodeWithoutALeaderUnready(t *testing.T) {
	const problem = "n1 has met a second cluster with the same id at n3"
	n := threeNodes(t, Options{})
	n.replica.change(func() { n.replica.state.ForeignPeers = []protocol.NodeID{"n3"} })
	want(t, n.do("GET", "/readyz/cluster", ""), 200, "[+]cluster ok, but "+problem)
	want(t, n.do("GET", "/v1/nodes", ""), 200, `"problems":["`+problem)
	want(t, n.do("GET", "/v1/status", ""), 200, `"foreign_peers":["n3"]`)
	n.replica.change(func() { n.replica.state.Leader = "" })
	want(t, n.do("GET", "/readyz/cluster", ""), 503, "[-]cluster "+problem)
}

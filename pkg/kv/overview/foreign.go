package overview

import (
	"fmt"
	"slices"
	"strings"

	"whitewater/pkg/raft/protocol"
)

// SecondCluster is a cluster that was founded apart from a node's own.
type SecondCluster struct {
	Peers []protocol.NodeID `json:"peers"`
	// Outsiders are those Peers whose cluster was founded with other members. The others have founded the node's own cluster again.
	Outsiders     []protocol.NodeID `json:"outsiders,omitempty"`
	FoundsNothing bool              `json:"founds_nothing,omitempty"` // the node is new, and founds no cluster beside that one
	// Unrelated are those Peers whose cluster runs beside this one, with the same names.
	Unrelated []protocol.UnrelatedPeer `json:"unrelated,omitempty"`
}

// Describe returns the problem of this node and its remedy, as sentences.
func (s *SecondCluster) Describe(node protocol.NodeID) string {
	switch {
	case s.FoundsNothing:
		return fmt.Sprintf("%s founds no cluster, because another cluster exists already at %s: %s.", node, joinIDs(s.Peers), protocol.OutsiderAdvice)
	case len(s.Unrelated) > 0:
		return fmt.Sprintf("%s has met a second cluster that is unrelated to its own, at %s, and takes nothing from it. Probably %s.",
			node, withAddresses(s.Unrelated), protocol.UnrelatedAdvice)
	case len(s.Outsiders) == len(s.Peers):
		return fmt.Sprintf("%s has met a second cluster with other members at %s, and takes nothing from it: %s.",
			node, joinIDs(s.Peers), protocol.OutsiderAdvice)
	}
	return fmt.Sprintf("%s has met a second cluster with the same id at %s, and takes nothing from it. Either an address is mistyped, or disks were lost. If they were, %s.",
		node, joinIDs(s.Peers), protocol.SecondClusterAdvice)
}

// withAddresses lists peers as in "n3 (127.0.0.1:7203)".
func withAddresses(peers []protocol.UnrelatedPeer) string {
	var names []string
	for _, p := range peers {
		if p.Address == "" {
			names = append(names, string(p.Peer))
		} else {
			names = append(names, fmt.Sprintf("%s (%s)", p.Peer, p.Address))
		}
	}
	return strings.Join(names, ", ")
}

// secondClusters returns a problem for each node with foreign peers, and for each stranger.
func (c *Cluster) secondClusters() []string {
	var problems []string
	for _, n := range c.Nodes {
		if n.State != nil && n.SecondCluster != nil {
			problems = append(problems, n.SecondCluster.Describe(n.ID))
		}
	}
	for _, s := range c.Strangers {
		problems = append(problems, s.Describe(c.ID))
	}
	return problems
}

// foundsNothing reports whether a node refuses to found the cluster.
func (c *Cluster) foundsNothing() bool {
	return slices.ContainsFunc(c.Nodes, func(n Node) bool {
		return n.State != nil && n.SecondCluster != nil && n.SecondCluster.FoundsNothing
	})
}

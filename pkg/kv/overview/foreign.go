package overview

import (
	"fmt"

	"whitewater/pkg/raft/protocol"
)

// SecondCluster is a cluster with the same id that was founded apart from a node's own.
type SecondCluster struct {
	Peers []protocol.NodeID `json:"peers"`
}

// Describe returns the problem of this node and its remedy, as sentences.
func (s *SecondCluster) Describe(node protocol.NodeID) string {
	return fmt.Sprintf("%s has met a second cluster with the same id at %s, and takes nothing from it. Probably disks were lost: %s.",
		node, joinIDs(s.Peers), protocol.SecondClusterAdvice)
}

// secondClusters returns a problem for each node with foreign peers.
func (c *Cluster) secondClusters() []string {
	var problems []string
	for _, n := range c.Nodes {
		if n.State != nil && n.SecondCluster != nil {
			problems = append(problems, n.SecondCluster.Describe(n.ID))
		}
	}
	return problems
}

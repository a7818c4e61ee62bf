package overview

import (
	"fmt"
	"slices"
)

// Stranger is a node that was asked, and belongs to another cluster than the others.
type Stranger struct {
	Cluster string `json:"cluster"` // its id, which can be the same
	Node
}

// Merge combines the views of several nodes, and calls Judge on the result. views must not be empty.
//
// The members are those of the first view with a quorum, or else of the first view. A node's state comes from that node's own view, if
// there is one. No node that has given a view is left out: it is added as no member, or to Strangers.
func Merge(views []Cluster) Cluster {
	merged := views[max(0, slices.IndexFunc(views, func(v Cluster) bool { return v.Quorum }))]
	merged.Nodes = slices.Clone(merged.Nodes)
	merged.failedCalls = nil
	var strangers []Stranger
	for _, v := range views {
		asked := v.Node(v.Asked)
		switch {
		case !merged.IsApartFrom(v):
			merged.take(v)
		case asked != nil && asked.State != nil:
			strangers = append(strangers, Stranger{Cluster: v.ID, Node: *asked})
		}
	}
	merged.Strangers = strangers
	merged.Judge()
	return merged
}

// take adds what a view of the same cluster knows better.
func (c *Cluster) take(view Cluster) {
	for _, seen := range view.Nodes {
		own := c.Node(seen.ID)
		isAsked := seen.ID == view.Asked
		switch {
		case seen.State == nil && seen.Error == "": // a lab's node does not ask its peers
		case seen.State == nil:
			c.noteFailedCall(failedCall{from: view.Asked, to: seen.ID, why: seen.Error})
		case own == nil && isAsked:
			c.Nodes = append(c.Nodes, Node{ID: seen.ID, Address: seen.Address, State: seen.State})
		case own != nil && (own.State == nil || isAsked):
			own.State = seen.State
			own.Error = ""
		}
	}
}

// IsApartFrom reports whether two views are of different clusters. The id is not enough, because by default it follows from the names of
// the first members.
func (c *Cluster) IsApartFrom(other Cluster) bool {
	if c.ID != other.ID {
		return true
	}
	if len(c.Directories) == 0 || len(other.Directories) == 0 { // an older release, or a node without a log
		return c.hasNamesake(other.Node(other.Asked))
	}
	isShared := func(directory string) bool { return slices.Contains(other.Directories, directory) }
	return !slices.ContainsFunc(c.Directories, isShared)
}

// hasNamesake reports whether the member with a node's id is another process.
func (c *Cluster) hasNamesake(n *Node) bool {
	if n == nil || n.State == nil {
		return false
	}
	member := c.Node(n.ID)
	return member != nil && member.State != nil && member.URL != n.URL
}

// Describe says why the node is left out of a cluster with the given id.
func (s Stranger) Describe(cluster string) string {
	if s.SecondCluster != nil {
		return s.SecondCluster.Describe(s.ID)
	}
	other := "cluster " + s.Cluster
	if s.Cluster == cluster {
		other = "another cluster with the same id"
	}
	return fmt.Sprintf("%s at %s belongs to %s: give the nodes of one cluster.", s.ID, s.URL, other)
}

package observer

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"time"

	"whitewater/internal/base/shell"
	"whitewater/internal/base/sleep"
	"whitewater/pkg/kv/overview"
)

// pollInterval is the pause between two questions to the nodes, and between two writes.
const pollInterval = 100 * time.Millisecond

// node is one address that the user gave.
type node struct {
	name       string // its id; until it has answered, the id that --local implies, or its address
	url        string
	view       overview.Cluster
	err        error // why it has not told its view
	isStranger bool  // it is part of a second cluster
}

// answering returns the nodes that have told their view.
func answering(nodes []node) []node {
	return slices.DeleteFunc(slices.Clone(nodes), func(n node) bool { return n.err != nil })
}

// merge returns the state of the cluster, as raftnode status does; nil if no node has answered.
func merge(nodes []node) *overview.Cluster {
	var views []overview.Cluster
	for _, n := range answering(nodes) {
		views = append(views, n.view)
	}
	if len(views) == 0 {
		return nil
	}
	return new(overview.Merge(views))
}

// awaitCluster asks the nodes until all answer and most of them know a leader, or until the time is over.
func awaitCluster(ctx context.Context, c *client, nodes []node, wait time.Duration) error {
	deadline := time.Now().Add(wait)
	for {
		identify(context.WithoutCancel(ctx), c, nodes)
		if err := checkAddresses(nodes); err != nil {
			return err
		}
		if isReady(nodes) || time.Now().After(deadline) {
			return nil
		}
		if sleep.For(ctx, pollInterval) != nil {
			return nil // the verdict tells of the interruption
		}
	}
}

// identify asks all nodes for their view, and stores the answers in nodes.
func identify(ctx context.Context, c *client, nodes []node) {
	var questions sync.WaitGroup
	for i := range nodes {
		questions.Go(func() {
			n := &nodes[i]
			n.view, n.err = c.view(ctx, n.url)
			if n.err == nil {
				n.name = string(n.view.Asked)
			}
		})
	}
	questions.Wait()
}

func isReady(nodes []node) bool {
	withLeader := 0
	for _, n := range nodes {
		if n.err != nil {
			return false
		}
		if n.view.Node(n.view.Asked).Leader != "" {
			withLeader++
		}
	}
	return withLeader > len(nodes)/2
}

// checkAddresses rejects addresses that are not distinct nodes of one cluster, because two clusters would look like two leaders in a term.
// If the clusters have met, the addresses are right and the cluster is split. Then it only marks the strangers.
func checkAddresses(nodes []node) error {
	for _, n := range nodes {
		if _, wrong := errors.AsType[shell.UsageError](n.err); wrong {
			return n.err
		}
	}
	cluster := merge(nodes)
	isSplit := slices.ContainsFunc(answering(nodes), func(n node) bool { return n.view.Node(n.view.Asked).SecondCluster != nil })
	if cluster != nil && len(cluster.Strangers) > 0 && !isSplit {
		return shell.Usage("%s", strings.TrimSuffix(cluster.Strangers[0].Describe(cluster.ID), "."))
	}
	urls := map[string]string{} // by name
	for i, n := range nodes {
		nodes[i].isStranger = n.err == nil && cluster.IsApartFrom(n.view)
		if n.err != nil || nodes[i].isStranger {
			continue
		}
		if other, twice := urls[n.name]; twice {
			return shell.Usage("%s and %s are both node %s: give each node once", other, n.url, n.name)
		}
		urls[n.name] = n.url
	}
	return nil
}

// membersOf returns the members that any node of the cluster knows, sorted.
func membersOf(nodes []node) []string {
	var members []string
	for _, n := range nodes {
		for _, member := range n.view.Nodes {
			if member.Suffrage != "" && !n.isStranger {
				members = append(members, string(member.ID))
			}
		}
	}
	slices.Sort(members)
	return slices.Compact(members)
}

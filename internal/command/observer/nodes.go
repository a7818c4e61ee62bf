package observer

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"whitewater/internal/base/shell"
	"whitewater/internal/base/sleep"
)

// pollInterval is the pause between two questions to the nodes, and between two writes.
const pollInterval = 100 * time.Millisecond

// node is one address that the user gave.
type node struct {
	name   string // its id; until it has answered, the id that --local implies, or its address
	url    string
	status status
	err    error // why it has not told its status
}

// answering returns the nodes that have told their status.
func answering(nodes []node) []node {
	return slices.DeleteFunc(slices.Clone(nodes), func(n node) bool { return n.err != nil })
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

// identify asks all nodes for their status, and stores the answers in nodes.
func identify(ctx context.Context, c *client, nodes []node) {
	var questions sync.WaitGroup
	for i := range nodes {
		questions.Go(func() {
			n := &nodes[i]
			n.status, n.err = c.status(ctx, n.url)
			if n.err == nil {
				n.name = n.status.ID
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
		if n.status.Leader != "" {
			withLeader++
		}
	}
	return withLeader > len(nodes)/2
}

// checkAddresses rejects addresses that are not distinct nodes of one cluster. Two clusters would look like two leaders in a term.
func checkAddresses(nodes []node) error {
	for _, n := range nodes {
		if _, wrong := errors.AsType[shell.UsageError](n.err); wrong {
			return n.err
		}
	}
	known := answering(nodes)
	for i, n := range known {
		for _, other := range known[:i] {
			if other.status.Cluster != n.status.Cluster {
				return shell.Usage("%s is in cluster %s, and %s in cluster %s: give the nodes of one cluster", other.url, other.status.Cluster, n.url, n.status.Cluster)
			}
			if other.name == n.name {
				return shell.Usage("%s and %s are both node %s: give each node once", other.url, n.url, n.name)
			}
		}
	}
	return nil
}

// membersOf returns the members that any of the nodes knows, sorted.
func membersOf(nodes []node) []string {
	var members []string
	for _, n := range nodes {
		members = append(members, n.status.Members...)
	}
	slices.Sort(members)
	return slices.Compact(members)
}

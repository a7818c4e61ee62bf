package load

import (
	"cmp"
	"context"
	"slices"
	"time"
)

const (
	backoffMin   = 5 * time.Millisecond
	backoffMax   = 100 * time.Millisecond
	maxRedirects = 3 // in a row: two nodes may each believe that the other one leads
)

// ask calls attempt with one node after another until it returns true or the context ends. It begins with the node that is
// most likely to respond, continues with the node that an attempt names, and pauses before it tries another one.
func (c *client) ask(ctx context.Context, kind Kind, attempt func(Node) (next string, done bool)) {
	target, redirects := c.firstNode(kind), 0
	for tries := 0; ctx.Err() == nil; {
		nodes := c.endpoints()
		i := slices.IndexFunc(nodes, func(n Node) bool { return n.ID == target })
		if i >= 0 {
			next, done := attempt(nodes[i])
			if done {
				return
			}
			// A URL that no node has is ignored: the old port of a restarted node may belong to another cluster by now.
			to := slices.IndexFunc(nodes, func(n Node) bool { return n.URL == next })
			if to >= 0 && (c.pinned == "" || to == i) && redirects < maxRedirects {
				target, redirects = nodes[to].ID, redirects+1
				continue
			}
		}
		redirects = 0
		if c.pinned == "" && len(nodes) > 0 {
			target = nodes[(i+1)%len(nodes)].ID
		}
		c.pause(ctx, tries)
		tries++
	}
}

// firstNode returns the pinned or the first node. If neither is set, a write goes to the node that accepted the last write, and a read
// to a random node.
func (c *client) firstNode(kind Kind) string {
	if chosen := cmp.Or(c.pinned, c.first); chosen != "" {
		return chosen
	}
	if kind.Write() && c.leader != "" {
		return c.leader
	}
	nodes := c.endpoints()
	if len(nodes) == 0 {
		return ""
	}
	return nodes[c.rand.IntN(len(nodes))].ID
}

// pause waits longer after each try. Half of the time is random, so that clients do not retry at the same moment.
func (c *client) pause(ctx context.Context, tries int) {
	d := min(backoffMax, backoffMin<<min(tries, 10))
	wait(ctx, d/2+time.Duration(c.rand.Int64N(int64(d))))
}

// wait returns true after d, or false if the context ends first.
func wait(ctx context.Context, d time.Duration) bool {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
		return true
	case <-ctx.Done():
		return false
	}
}

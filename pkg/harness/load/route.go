package load

import (
	"cmp"
	"context"
	"slices"
	"time"

	"whitewater/internal/base/sleep"
)

const (
	backoffMin   = 5 * time.Millisecond
	backoffMax   = 100 * time.Millisecond
	maxRedirects = 3 // limit of consecutive redirects, because two nodes may each redirect to the other
)

// ask calls attempt() with one node after another, until "done" is true or the context ends. It begins with firstNode. If an attempt
// names the next node, ask goes there at once. Otherwise it pauses and tries the next node in the list. A pinned client never changes its
// node.
func (c *client) ask(ctx context.Context, writes bool, attempt func(Node) (next string, done bool)) {
	target, redirects := c.firstNode(writes), 0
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

// firstNode returns the node for the first attempt: c.pinned, the one that Options.Leader names, or else c.first. Without these, a write goes to the node that accepted
// the last write, and a read to a random node.
func (c *client) firstNode(writes bool) string {
	leader := ""
	if c.options.Leader != nil {
		leader = c.options.Leader()
	}
	if chosen := cmp.Or(c.pinned, leader, c.first); chosen != "" {
		return chosen
	}
	if writes && c.leader != "" {
		return c.leader
	}
	nodes := c.endpoints()
	if len(nodes) == 0 {
		return ""
	}
	return nodes[c.rand.IntN(len(nodes))].ID
}

// pause waits with exponential backoff. The wait varies randomly by ±50%, so that clients do not retry at the same moment.
func (c *client) pause(ctx context.Context, tries int) {
	d := min(backoffMax, backoffMin<<min(tries, 10))
	_ = sleep.For(ctx, d/2+time.Duration(c.rand.Int64N(int64(d))))
}

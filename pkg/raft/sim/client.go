package sim

import (
	"fmt"
	"math/rand/v2"
	"time"

	"whitewater/pkg/raft/protocol"
)

// client does one operation after another. It repeats each operation, at another node, until it gets a result.
type client struct {
	r       *run
	index   int
	rand    *rand.Rand
	leader  protocol.NodeID // the node that it asks first; empty: not known
	session string
	number  uint64

	queue   []Request
	op      *Operation // the present one
	began   time.Duration
	attempt int // number of the current attempt; a late reply to an earlier attempt can still end the operation
}

func newClient(r *run, index int) *client {
	return &client{r: r, index: index, rand: stream(r.plan.Seed, "client", uint64(index))}
}

func (c *client) name() string { return fmt.Sprintf("c%d", c.index) }

// ask queues a request. It begins when the client's earlier operations have ended.
func (c *client) ask(request Request) {
	c.queue = append(c.queue, request)
	c.next()
}

// idle reports whether all operations have ended.
func (c *client) idle() bool { return c.op == nil && len(c.queue) == 0 }

// next begins the next operation. It opens a session before the first write.
func (c *client) next() {
	if c.op != nil || len(c.queue) == 0 {
		return
	}
	c.r.operations++
	op := Operation{ID: c.r.operations, Client: c.index, Kind: Open}
	if request := c.queue[0]; c.session != "" || request.Kind == Get {
		c.queue = c.queue[1:]
		op.Kind, op.Key = request.Kind, fmt.Sprintf("k%d", request.Key)
		if op.Kind != Get {
			c.number++
			op.Session, op.Number = c.session, c.number
		}
		if op.Kind != Get && op.Kind != Delete {
			op.Value = fmt.Sprintf("%d.%d ", c.index, c.number)
		}
	}
	c.op, c.began = &op, c.r.now
	c.try(op)
}

// try sends the operation to a node.
func (c *client) try(op Operation) {
	s := c.choose()
	c.attempt++
	attempt, first := c.attempt, c.r.now == c.began
	c.r.trace(s.id, Asked{Client: c.index, Operation: op, Again: !first})
	set := c.network()
	if c.rand.Float64() >= set.Loss {
		c.r.after(upTo(c.rand, set.Delay), func() {
			if !s.up {
				c.after(c.retryDelay(set), attempt, func() { c.again(op, "") })
				return
			}
			s.now(s.life, func() {
				s.request(op, func(got reply) {
					if c.rand.Float64() >= set.Loss {
						c.r.after(upTo(c.rand, set.Delay), func() { c.take(op, attempt, s, got) })
					}
				})
			})
		})
	}
	c.after(c.replyTimeout(), attempt, func() {
		c.r.trace("", Answered{Client: c.index, Operation: op, Result: "got no reply"})
		c.again(op, "")
	})
}

// network returns the faults of the client's own messages.
func (c *client) network() Network {
	if c.r.network.core != nil {
		return Network{Delay: time.Millisecond}
	}
	return c.r.plan.Network
}

// replyTimeout is how long the client waits for a reply.
func (c *client) replyTimeout() time.Duration {
	if c.r.network.core != nil {
		return time.Second
	}
	return between(c.rand, time.Second, 4*time.Second)
}

// choose returns the node to ask: the one that the client believes to be the leader, else any. After healing, a random choice is always
// a healed node.
func (c *client) choose() *server {
	if s := c.r.byID[c.leader]; s != nil {
		return s
	}
	core := c.r.network.core
	for {
		s := c.r.servers[c.rand.IntN(len(c.r.servers))]
		if core == nil || core[s.id] {
			return s
		}
	}
}

// retryDelay is how long a client waits before it asks another node.
func (c *client) retryDelay(set Network) time.Duration {
	return between(c.rand, 10*time.Millisecond, 100*time.Millisecond+set.Delay)
}

// after calls the function "do" when d has passed, unless the attempt has ended by then.
func (c *client) after(d time.Duration, attempt int, do func()) {
	c.r.after(d, func() {
		if c.op != nil && c.attempt == attempt {
			do()
		}
	})
}

func (c *client) again(op Operation, leader protocol.NodeID) {
	c.leader = leader
	c.try(op)
}

// take handles a reply, which can be a late one to an earlier attempt.
func (c *client) take(op Operation, attempt int, s *server, got reply) {
	if c.op == nil || c.op.ID != op.ID {
		return
	}
	if got.elsewhere || got.answer.Outcome == Unknown {
		if c.attempt == attempt {
			c.r.trace(s.id, Answered{Client: c.index, Operation: op, Result: got.result(op.Kind)})
			c.after(c.retryDelay(c.network()), attempt, func() { c.again(op, got.leader) })
		}
		return
	}
	c.r.trace(s.id, Answered{Client: c.index, Operation: op, Result: got.result(op.Kind)})
	c.r.counts["operations"]++
	c.r.digest.add(op.ID, uint64(got.answer.Outcome), uint64(contentOf(got.value)), uint64(c.r.now))
	c.leader = s.id
	if op.Kind == Open {
		c.session = got.answer.Session
	} else {
		c.r.history.ended(c, op, got)
	}
	c.op = nil
	c.next()
}

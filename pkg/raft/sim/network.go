package sim

import (
	"math/rand/v2"
	"time"

	"whitewater/pkg/raft/protocol"
)

// network carries each message independently: messages can overtake each other, get lost, and arrive twice or late. Raft must
// tolerate that, although real connections are better. Faults on a link are counted, because they can overlap.
type network struct {
	r       *run
	randoms map[[2]protocol.NodeID]*rand.Rand
	cut     map[[2]protocol.NodeID]int // number of faults that cut the link, by {from, to}
	deaf    map[protocol.NodeID]int    // number of faults that drop requests to the node
	slow    map[protocol.NodeID]int
	core    map[protocol.NodeID]bool // the healed majority: its links lose nothing unless they are cut
}

// callTimeout is how long a node waits for a reply before the request counts as failed.
const callTimeout = 500 * time.Millisecond

// mostSlow is the longest delay to and from a slow node.
const mostSlow = time.Second

func newNetwork(r *run) network {
	return network{
		r: r, randoms: map[[2]protocol.NodeID]*rand.Rand{}, cut: map[[2]protocol.NodeID]int{},
		deaf: map[protocol.NodeID]int{}, slow: map[protocol.NodeID]int{},
	}
}

// random returns the random source of a link.
func (n *network) random(from, to *server) *rand.Rand {
	link := [2]protocol.NodeID{from.id, to.id}
	r := n.randoms[link]
	if r == nil {
		r = stream(n.r.plan.Seed, "link", uint64(from.index)<<8|uint64(to.index))
		n.randoms[link] = r
	}
	return r
}

// pending is a request that a node has received but not answered.
type pending struct {
	from      *server
	life      int    // the sender's server.life: only this incarnation waits for the reply
	requestID uint64 // the sender's
	promise   promise
}

// send carries a message. A reply goes to the incarnation that sent the request.
func (n *network) send(s *server, m protocol.Message) {
	m.FromDirectory = s.directory
	if protocol.IsReply(m.Body) {
		p, ok := s.pending[m.RequestID]
		if !ok {
			return
		}
		delete(s.pending, m.RequestID)
		m.RequestID = p.requestID
		n.carry(s, p.from, p.life, m, p.promise)
		return
	}
	to := n.r.byID[m.To]
	if to == nil {
		return
	}
	life, requestID := s.life, m.RequestID
	s.calls[requestID] = true
	s.later(callTimeout, func() {
		if s.calls[requestID] {
			delete(s.calls, requestID)
			s.input(func(n *protocol.Node, now time.Time) protocol.Output { return n.Failed(now, m.To, requestID) })
		}
	})
	n.carry(s, to, life, m, promiseOf(m))
}

// carry draws the delay and the loss of a message. life is the incarnation of the node that sent the request.
func (n *network) carry(from, to *server, life int, m protocol.Message, p promise) {
	draw, set := n.random(from, to), n.r.plan.Network
	delay := upTo(draw, set.Delay)
	lost := draw.Float64() < set.Loss
	copies := 1
	if draw.Float64() < set.Duplicate {
		copies = 2
	}
	if draw.Float64() < set.Late {
		delay = upTo(draw, 2*callTimeout)
	}
	if n.core[from.id] || n.core[to.id] {
		delay, lost, copies = min(delay, 2*time.Millisecond), false, 1
	}
	switch {
	case n.cut[[2]protocol.NodeID{from.id, to.id}] > 0, n.deaf[to.id] > 0 && !protocol.IsReply(m.Body):
		lost = true
	case n.slow[from.id]+n.slow[to.id] > 0:
		delay = upTo(draw, mostSlow)
	}
	sent := n.r.now
	if lost {
		n.r.counts["messages lost"]++
		n.trace(Delivery{Message: m, Sent: sent, Lost: true, promise: p})
		return
	}
	for range copies {
		n.r.after(delay, func() { n.arrive(from, to, life, sent, m, p) })
		delay += upTo(draw, 2*set.Delay)
	}
}

// arrive delivers one copy.
func (n *network) arrive(from, to *server, life int, sent time.Duration, m protocol.Message, p promise) {
	if protocol.IsReply(m.Body) {
		to.now(life, func() {
			n.trace(Delivery{Message: m, Sent: sent, promise: p})
			delete(to.calls, m.RequestID)
			to.receive(m)
			to.r.oracle.answered(to, m)
		})
		return
	}
	to.now(to.life, func() {
		n.trace(Delivery{Message: m, Sent: sent, promise: p})
		if from.cluster != to.cluster {
			n.refuseOtherCluster(from, to, life, m)
			return
		}
		to.lastRequestID++
		to.pending[to.lastRequestID] = pending{from, life, m.RequestID, p}
		m.RequestID = to.lastRequestID
		before := to.Deadline()
		to.receive(m)
		if to.up && to.Deadline().After(before) {
			n.r.liveness.timerRestarted(to, m)
		}
	})
}

// connectionLost tells the node "other" that the process of s has ended, unless the link from s is cut.
func (n *network) connectionLost(s, other *server) {
	life := other.life
	n.r.after(upTo(n.random(s, other), 2*time.Millisecond), func() {
		if n.cut[[2]protocol.NodeID{s.id, other.id}] == 0 {
			other.now(life, func() {
				other.input(func(node *protocol.Node, now time.Time) protocol.Output { return node.ConnectionLost(now, s.id) })
			})
		}
	})
}

// block cuts a link in one direction if "by" is 1, or restores it if "by" is -1.
func (n *network) block(from, to protocol.NodeID, by int) { n.cut[[2]protocol.NodeID{from, to}] += by }

func (n *network) trace(d Delivery) {
	if n.r.o.Trace != nil {
		n.r.trace(d.To, d)
	}
}

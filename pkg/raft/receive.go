package raft

import (
	"context"
	"time"

	"whitewater/pkg/raft/protocol"
)

// Pending is a peer's request that waits for its reply.
type Pending struct {
	r         *Replica
	requestID uint64
	reply     chan reply
}

// reply is a reply and the position of the event that must be stored before the reply is sent.
type reply struct {
	body  protocol.Body
	event uint64
}

// Receive gives the protocol a peer's request. It does not block; Wait returns the reply. Call it for the requests of one
// peer in the order in which they were sent.
func (r *Replica) Receive(from protocol.NodeID, request protocol.Body) *Pending {
	return r.ReceiveFrom(from, "", request)
}

// ReceiveFrom is like Receive, and also takes the id of the sender's data directory. Without it, the replica can recognise a second
// cluster only in requests that have a Lineage.
func (r *Replica) ReceiveFrom(from protocol.NodeID, directory string, request protocol.Body) *Pending {
	p := &Pending{r: r, reply: make(chan reply, 1)}
	_ = r.step(func(n *protocol.Node, now time.Time) protocol.Output { // fails only with ErrStopped, which Wait detects itself
		r.lastRequestID++
		p.requestID = r.lastRequestID
		r.received[p.requestID] = p
		r.stats.received(request)
		return n.Receive(now, protocol.Message{From: from, To: r.opts.ID, RequestID: p.requestID, Body: request, FromDirectory: directory})
	})
	return p
}

// Wait returns the reply once everything that it acknowledges is durable. Errors: ErrStopped, the context's error.
func (p *Pending) Wait(ctx context.Context) (protocol.Body, error) {
	reply, err := await(ctx, p.r, p.reply)
	if err != nil {
		p.r.mu.Lock()
		defer p.r.mu.Unlock()
		delete(p.r.received, p.requestID)
		return nil, err
	}
	if err := p.r.awaitEvent(reply.event); err != nil {
		return nil, err
	}
	return reply.body, nil
}

// ConnectionLost reports that the connection on which a peer sends its requests has ended. A leader that crashes closes
// its connections at once, so its followers need not wait for the election timeout.
func (r *Replica) ConnectionLost(from protocol.NodeID) {
	_ = r.step(func(n *protocol.Node, now time.Time) protocol.Output { return n.ConnectionLost(now, from) }) // ErrStopped is harmless
}

// CalledByOtherCluster reports that the transport has refused a request with another cluster id, from a peer that its settings name.
func (r *Replica) CalledByOtherCluster(from protocol.NodeID) {
	_ = r.step(func(n *protocol.Node, now time.Time) protocol.Output { return n.CalledByOtherCluster(now, from) }) // ErrStopped is harmless
}

// PeerUses reports the data directory of a peer that has called about something other than Raft.
func (r *Replica) PeerUses(peer protocol.NodeID, directory string) {
	_ = r.step(func(n *protocol.Node, now time.Time) protocol.Output { return n.PeerUses(now, peer, directory) }) // ErrStopped is harmless
}

package raft

import (
	"context"
	"errors"
	"sync"
	"time"

	"whitewater/pkg/raft/protocol"
)

// send starts to send a message without waiting for it: a reply goes to Pending.Wait, a request gets a goroutine.
func (r *Replica) send(m protocol.Message) {
	if protocol.IsReply(m.Body) {
		r.stats.replying(m.Body)
		if request, ok := r.received[m.RequestID]; ok {
			delete(r.received, m.RequestID)
			request.reply <- reply{m.Body, r.eventPos}
		}
		return
	}
	r.stats.sending(m)
	c := &call{r: r, to: r.peerLocked(m.To), message: m, event: r.eventPos, sent: make(chan struct{})}
	c.queue = &c.to.chunkCalls
	if _, ok := m.Body.(protocol.InstallSnapshotRequest); !ok {
		// Requests on the control connection keep their order. Chunks have a connection of their own.
		c.previous, c.to.sent = c.to.sent, c.sent
		c.queue = &c.to.calls
	}
	*c.queue = append(*c.queue, c)
	r.wg.Go(c.run)
}

// call is one request to a peer.
type call struct {
	r        *Replica
	to       *peer
	message  protocol.Message
	event    uint64          // position of the event that must be stored before the request is sent
	previous <-chan struct{} // closed when the previous request to this peer was sent; nil if this one need not wait
	sent     chan struct{}   // closed when this request was sent, or never will be
	once     sync.Once       // closes sent
	ctx      callContext

	// Guarded by Replica.mu.
	queue    *[]*call  // the peer's list that holds this call
	extended time.Time // the deadline after the last progress; zero: there was none
	narrow   bool      // the peer has reported that this request, or one ahead of it, arrives slowly
}

// run makes the call and reports the result to the protocol.
func (c *call) run() {
	r, m := c.r, c.message
	timer := c.startTimeout()
	defer timer.Stop()
	defer c.ctx.cancel(nil)
	defer c.giveWay()
	reply, err := c.make(&c.ctx)
	_ = r.step(func(n *protocol.Node, now time.Time) protocol.Output { // fails only if the replica has stopped
		c.endLocked(now, err == nil)
		if r.peers[m.To] == c.to { // otherwise the peer and its metrics were removed
			r.stats.replied(m, reply, err)
		}
		if errors.Is(err, ErrWrongCluster) {
			return n.RefusedByOtherCluster(now, m.To, m.RequestID)
		}
		if err != nil {
			return n.Failed(now, m.To, m.RequestID)
		}
		return n.Receive(now, protocol.Message{From: m.To, To: m.From, RequestID: m.RequestID, Body: reply})
	})
}

func (c *call) make(ctx context.Context) (protocol.Body, error) {
	if err := c.r.awaitEvent(c.event); err != nil {
		return nil, err
	}
	if c.previous != nil {
		select {
		case <-c.previous:
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	body := c.message.Body
	if request, ok := body.(protocol.InstallSnapshotRequest); ok {
		filled, err := c.to.chunks.Fill(request)
		if err != nil {
			return nil, err
		}
		c.r.count(func(s *stats) { s.snapshotBytes["sent"] += uint64(len(filled.Data)) })
		body = filled
	}
	return c.r.opts.Transport.Call(ctx, c.message.To, body, c.written)
}

// written notes that the whole request was written to the connection. The next request can now be sent. If this one is a
// heartbeat, the interval to the next heartbeat starts now.
func (c *call) written() {
	if protocol.IsHeartbeat(c.message.Body) {
		c.r.mu.Lock()
		now := time.Now()
		c.r.node.HeartbeatWritten(now, c.message.To, c.message.RequestID)
		c.r.stats.heartbeatSent(c.message.To, now)
		c.r.mu.Unlock()
		c.to.work.raise()
	}
	c.markSent()
}

// giveWay lets the next request go. If this one has timed out while it waited, the next must still not overtake the previous one.
func (c *call) giveWay() {
	if c.previous != nil {
		<-c.previous
	}
	c.markSent()
}

func (c *call) markSent() {
	c.once.Do(func() { close(c.sent) })
}

// timeout returns RPCTimeout plus the time to send the request's data at the minimum bandwidth.
func (c *call) timeout() time.Duration {
	size := 0
	switch request := c.message.Body.(type) {
	case protocol.AppendEntriesRequest:
		size = protocol.DataBytes(request.Entries)
	case protocol.InstallSnapshotRequest:
		size = c.to.chunks.Size(request)
	}
	return c.r.opts.RPCTimeout + time.Duration(size)*time.Second/bandwidth
}

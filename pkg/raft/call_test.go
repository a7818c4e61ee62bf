package raft

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"whitewater/pkg/raft/protocol"
)

// stalling holds the next request to one peer before it is written, and counts the requests that overtake it.
type stalling struct {
	Transport
	peer     atomic.Value
	requests atomic.Int32
	release  chan struct{}
}

func (s *stalling) Call(ctx context.Context, to protocol.NodeID, request protocol.Body, written func()) (protocol.Body, error) {
	if s.peer.Load() == to && s.requests.Add(1) == 1 {
		<-s.release
	}
	return s.Transport.Call(ctx, to, request, written)
}

func TestReplica_RequestsKeepTheirOrderPastTimeouts(t *testing.T) {
	transports := map[protocol.NodeID]*stalling{}
	run(t, 3, func(o *Options) {
		transports[o.ID] = &stalling{Transport: o.Transport, release: make(chan struct{})}
		o.Transport = transports[o.ID]
	}, func(c *cluster) {
		c.propose("first")
		s := transports[c.leader()]
		defer close(s.release)
		s.peer.Store(c.followerOf(c.leader()))
		c.replicas[c.leader()].Start([]byte("held"))
		c.pass(10 * time.Second)
		if n := s.requests.Load(); n != 1 {
			c.t.Errorf("%d requests have overtaken the held one", n-1)
		}
	})
}

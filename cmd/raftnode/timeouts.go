package main

import (
	"time"

	"github.com/spf13/pflag"

	"whitewater/pkg/kv/overview"
	"whitewater/pkg/raft"
	"whitewater/pkg/raft/transport"
)

// maxClientWait limits how long a client's request waits for other nodes. It leaves time to respond before the HTTP server's WriteTimeout.
const maxClientWait = 30 * time.Second

// maxAskWait limits how long /v1/nodes waits for a peer that is not known to be slow. The status of older releases gives up after 5 s.
const maxAskWait = 4 * time.Second

// deriveTimeouts makes --rpc-timeout follow --election-timeout unless it is set, and makes all other waits for a peer follow
// --rpc-timeout. None of them becomes shorter than its default.
func (c *config) deriveTimeouts(f *pflag.FlagSet) error {
	followed := raft.DefaultRPCTimeout(c.raft.ElectionTimeout)
	if c.sources["rpc-timeout"] == "default" && followed != c.raft.RPCTimeout {
		if err := c.set(f, "rpc-timeout", followed.String(), "5/6 of --election-timeout"); err != nil {
			return err
		}
	}
	call := c.raft.RPCTimeout
	twoCalls := min(2*call, maxClientWait) // a follower's read calls the leader, which calls a majority
	c.transport.RPCTimeout = call
	c.kv.AskTimeout = max(c.kv.AskTimeout, min(call, maxAskWait))
	c.kv.ReadyTimeout = max(c.kv.ReadyTimeout, twoCalls)
	c.kv.RequestTimeout = max(c.kv.RequestTimeout, twoCalls)
	return nil
}

// shareTiming gives the transport and the service the settings that they compare with those of other nodes.
func (c *config) shareTiming(f *pflag.FlagSet) {
	c.transport.Timing = transport.Timing{
		ElectionTimeout:   c.raft.ElectionTimeout,
		HeartbeatInterval: c.raft.HeartbeatInterval,
		LeaseReads:        c.raft.LeaseReads,
	}
	c.kv.Timing = &overview.Timing{
		ElectionTimeout:   c.raft.ElectionTimeout.String(),
		HeartbeatInterval: c.raft.HeartbeatInterval.String(),
		ReadMode:          f.Lookup("read-mode").Value.String(),
	}
}

// slowCalls describes the slowest peer, or returns nil if all calls are fast enough for the timeouts.
func (n *node) slowCalls() *overview.SlowCalls {
	peer, found := n.transport.SlowestPeer()
	if !found {
		return nil
	}
	return &overview.SlowCalls{Peer: peer.ID, TookMS: peer.Took.Milliseconds(), Advice: peer.Advice}
}

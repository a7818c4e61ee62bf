package raft

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"whitewater/pkg/raft/engine"
	"whitewater/pkg/raft/protocol"
)

// The parts that an embedding program gives to a replica, beside a Transport.
type (
	// Storage makes the log, the term and the vote durable.
	Storage = engine.Storage
	// Log reads the log that Storage has stored.
	Log = engine.Log
	// Snapshots stores snapshots.
	Snapshots = engine.Snapshots
	// SnapshotReader reads the data of one snapshot.
	SnapshotReader = engine.SnapshotReader
	// StateMachine executes committed entries.
	StateMachine = engine.StateMachine
)

// Transport carries requests to peers.
type Transport interface {
	// Call sends a request to a peer and returns its reply. It calls written() when the whole request has left this process,
	// and never otherwise. It must return when ctx ends. Calls run concurrently. The caller owns the reply.
	// On a narrow link, ctx can end later than its deadline: see Arrival.
	Call(ctx context.Context, to protocol.NodeID, request protocol.Body, written func()) (protocol.Body, error)
}

// Options configure a Replica. A zero field gets the default at the end of its comment.
type Options struct {
	protocol.Options // this member's name, timers and limits; without Rand, timeouts are drawn from a random seed

	State        protocol.State // what storage recovered; zero: a new member
	Storage      Storage        // required
	Log          Log            // nil: the whole log stays in memory
	Snapshots    Snapshots      // nil: no snapshots are taken or received, and the log is never compacted
	StateMachine StateMachine   // required
	// Applied is called with the position of the last applied entry, so that storage can return it in State.Applied after a restart.
	// It must not block. If it is nil, a restarted node applies nothing beyond its snapshot until there is a leader.
	Applied   func(protocol.Position)
	Transport Transport // required, except for a cluster of one

	RPCTimeout      time.Duration // timeout of a call without progress, plus 1 s for each 256 KiB of data; see DefaultRPCTimeout
	MaxCommandBytes int           // maximum size of one command; 2 MiB

	// Configured is called when a configuration takes effect, and again when it is committed. The first call is before New returns. The
	// calls are made in order and with the replica locked, so the function must neither block nor call the replica.
	Configured func(protocol.Configuration)
	Events     EventSink             // nil: events are not kept
	Logger     *slog.Logger          // nil: nothing is logged
	Metrics    prometheus.Registerer // nil: no metrics are exported
}

// bandwidth is the minimum transfer rate that a call's deadline assumes, in bytes per second.
const bandwidth = 256 << 10

// DefaultRPCTimeout returns five sixths of an election timeout, but at least 500 ms. A leader can then repeat a lost request before its
// follower starts an election.
func DefaultRPCTimeout(electionTimeout time.Duration) time.Duration {
	return max(500*time.Millisecond, electionTimeout-electionTimeout/6).Truncate(time.Millisecond)
}

// WithDefaults returns a copy in which zero fields hold their defaults.
func (o Options) WithDefaults() Options {
	o.Options = o.Options.WithDefaults()
	if o.Rand == nil {
		o.Rand = rand.New(rand.NewPCG(rand.Uint64(), rand.Uint64()))
	}
	if o.RPCTimeout == 0 {
		o.RPCTimeout = DefaultRPCTimeout(o.ElectionTimeout)
	}
	if o.MaxCommandBytes == 0 {
		o.MaxCommandBytes = 2 << 20
	}
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	if o.Events == nil {
		o.Events = noEvents{}
	}
	return o
}

// Validate reports everything that is wrong with the options in one error.
func (o Options) Validate() error {
	o = o.WithDefaults()
	faults := []error{o.Options.Validate()}
	fault := func(wrong bool, format string, args ...any) {
		if wrong {
			faults = append(faults, fmt.Errorf(format, args...))
		}
	}
	fault(o.Storage == nil, "Storage is nil: set it to where the log is stored")
	fault(o.StateMachine == nil, "StateMachine is nil: set it to what executes the commands")
	fault(o.Transport == nil && len(o.Members) != 1, "Transport is nil: set it, or make this node the only one in Members")
	fault(o.RPCTimeout < 0, "RPCTimeout %v is negative: it must be above 0", o.RPCTimeout)
	fault(o.MaxCommandBytes < 0, "MaxCommandBytes %d is negative: it must be above 0", o.MaxCommandBytes)
	return errors.Join(faults...)
}

package sim

import (
	"time"

	"whitewater/pkg/raft/protocol"
)

// Options say what to run.
type Options struct {
	Service Service    // required
	Trace   func(Step) // is called with each step; nil: the run is faster
}

// Report is the result of a run.
type Report struct {
	Plan    Plan
	Failure *Failure // nil: all checks passed
	Digest  uint64   // hash of everything that happened: equal for equal plans

	Events    int            // inputs of nodes, each with all its checks
	Simulated time.Duration  // virtual time
	Counts    map[string]int // number of events by name; "undecided": 1 if the search for linearizability took too long
}

// Failure is a check that failed.
type Failure struct {
	Check   string // one of Checks
	At      time.Duration
	Message string

	// The nodes, log indexes and operation ids that Message mentions.
	Nodes      []protocol.NodeID
	Indexes    []protocol.Index
	Operations []uint64
}

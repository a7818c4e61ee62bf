package kv

import (
	"math/rand/v2"
	"time"

	"whitewater/pkg/raft/protocol"
)

// blindSkip is the least number of indexes that BeginCluster skips if it cannot use the clock. A million writes per second need twelve
// days for them.
const blindSkip = 1 << 40

// BeginCluster moves the state to the position at which a new cluster begins with it, and returns that position. Store a snapshot
// afterwards. Keys keep their revisions, and sessions keep their ids.
//
// Revisions and session ids are log indexes, and clients remember those that the old cluster gave out after this state. So the new index
// is the time in microseconds since 1970. No cluster that averages under a million entries per second has reached it, not even one that
// began with the same backup. It stays below 2^53 until the year 2255, so programs that read JSON numbers as floats get it exactly.
//
// If the clock is behind the state, the index skips a large random distance instead.
func (m *Machine) BeginCluster(term protocol.Term, now time.Time) protocol.Position {
	m.mu.Lock()
	defer m.mu.Unlock()
	index := uint64(max(0, now.UnixMicro()))
	if known := max(uint64(m.state.applied.Index), m.state.now*1000); index <= known {
		index = known + blindSkip + rand.Uint64N(blindSkip)
	}
	m.state.applied = protocol.Position{Term: term, Index: protocol.Index(index)}
	return m.state.applied
}

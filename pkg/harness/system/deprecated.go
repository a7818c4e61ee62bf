package system

import (
	"time"

	"whitewater/pkg/harness/yamlfile"
)

// IsRaftnode reports whether the nodes write Raft's events.
//
// Deprecated: Ask [System.Has] for the ability that you need.
func (s *System) IsRaftnode() bool { return s.Has(EventLog) }

// upgrade completes a file that was written for release e5366d0a. There, the key `events` implied raftnode's timers and API.
func (s *System) upgrade() {
	if !s.Has(EventLog) || s.Failover != 0 {
		return
	}
	s.Failover, s.StableLeader = yamlfile.Duration(UsualFailover), true
	s.Timers = Timers{
		Election:  Timer{yamlfile.Duration(600 * time.Millisecond), "election-timeout"},
		Heartbeat: Timer{yamlfile.Duration(120 * time.Millisecond), "heartbeat-interval"},
	}
}

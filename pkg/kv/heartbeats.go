package kv

import "whitewater/pkg/kv/overview"

// heartbeatCounter is a [Replica] that counts its heartbeats, as *raft.Replica does.
type heartbeatCounter interface {
	HeartbeatRate() (lastSecond, peak int)
}

// heartbeats returns the rate of the replica, or nil if it reports none.
func (s *Service) heartbeats() *overview.Heartbeats {
	counter, ok := s.replica.(heartbeatCounter)
	if !ok {
		return nil
	}
	lastSecond, peak := counter.HeartbeatRate()
	return &overview.Heartbeats{LastSecond: lastSecond, Peak: peak}
}

package raft

import (
	"slices"
	"time"

	"whitewater/pkg/raft/protocol"
)

// HeartbeatRate returns the most heartbeats that the replica has sent to one of its peers in the last second, and in any second since
// its start.
func (r *Replica) HeartbeatRate() (lastSecond, peak int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.stats.heartbeatRate(time.Now())
}

func (s *stats) heartbeatRate(now time.Time) (lastSecond, peak int) {
	for _, p := range s.peers {
		lastSecond = max(lastSecond, len(withinSecond(p.recent, now)))
		peak = max(peak, p.perSecondMax)
	}
	return lastSecond, peak
}

// heartbeatSent counts a sent heartbeat, and updates the highest number of heartbeats sent within one second. The protocol must pace
// heartbeats by the same time. Then a goroutine that runs late cannot make two of them look closer than the interval.
func (s *stats) heartbeatSent(to protocol.NodeID, now time.Time) {
	p := s.peer(to)
	p.heartbeats++
	p.recent = append(withinSecond(p.recent, now), now)
	p.perSecondMax = max(p.perSecondMax, len(p.recent))
}

// withinSecond returns those of the sorted times that are less than a second before now.
func withinSecond(times []time.Time, now time.Time) []time.Time {
	first := slices.IndexFunc(times, func(at time.Time) bool { return now.Sub(at) < time.Second })
	if first < 0 {
		return nil
	}
	return times[first:]
}

package console

import (
	"context"
	"math"
	"sync"
	"time"

	"whitewater/internal/driver"
	"whitewater/internal/evidence/observe"
)

const (
	metricRole           = "raft_role"
	metricHeartbeatsSent = "raft_heartbeats_sent_total"
	metricHeartbeatsPeak = "raft_heartbeats_per_second_max"
)

// readMetrics adds what raftnode's metrics say about a node that has no other way to show it, such as that of a lab.
func (o *observer) readMetrics(ctx context.Context, n *Node, url string) {
	series, err := observe.FetchNamed(ctx, observe.Target{Node: n.ID, URL: url}, metricRole, metricHeartbeatsSent, metricHeartbeatsPeak)
	if err != nil {
		return // the status pages decide whether the node answers
	}
	if n.Role == Follower && observe.State(series, metricRole, "role") == string(Candidate) {
		n.Role = Candidate
	}
	now := heartbeatCount{at: time.Now(), sent: map[string]float64{}}
	for _, peer := range o.cluster.Nodes() {
		now.sent[peer] = series[observe.Key(metricHeartbeatsSent, "peer", peer)]
		now.peak = max(now.peak, int(series[observe.Key(metricHeartbeatsPeak, "peer", peer)]))
	}
	n.Heartbeats = o.heartbeats.add(n.ID, now)
}

// heartbeatCount is one reading of a node's counters.
type heartbeatCount struct {
	at   time.Time
	sent map[string]float64 // by peer
	peak int
}

// heartbeatRates turns the counters of the nodes into heartbeats per second.
type heartbeatRates struct {
	mu     sync.Mutex                  // guards recent
	recent map[string][]heartbeatCount // by node; only the first can be more than a second old
}

// add takes a reading, and returns the node's heartbeats to the peer that got the most.
func (r *heartbeatRates) add(node string, now heartbeatCount) driver.Heartbeats {
	r.mu.Lock()
	defer r.mu.Unlock()
	counts := append(r.recent[node], now)
	for len(counts) > 1 && now.at.Sub(counts[1].at) >= time.Second {
		counts = counts[1:]
	}
	r.recent[node] = counts
	var most float64 // a counter that has started again adds nothing
	for peer, sent := range now.sent {
		most = max(most, sent-counts[0].sent[peer])
	}
	seconds := max(1, now.at.Sub(counts[0].at).Seconds())
	rate := int(math.Round(most / seconds))
	return driver.Heartbeats{LastSecond: min(rate, now.peak), Peak: now.peak} // rounding must not exceed the node's exact peak
}

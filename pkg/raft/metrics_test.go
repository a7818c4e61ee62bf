package raft

import (
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil"

	"whitewater/pkg/raft/protocol"
)

// TestMetrics_SeriesAreThereFromTheStart: an idle node has the same series as a busy one, except a leader's metrics of its
// peers.
func TestMetrics_SeriesAreThereFromTheStart(t *testing.T) {
	registries := map[protocol.NodeID]*prometheus.Registry{}
	withMetrics := func(o *Options) {
		registries[o.ID] = prometheus.NewPedanticRegistry()
		o.Metrics = registries[o.ID]
	}
	run(t, 3, withMetrics, func(c *cluster) {
		before := seriesOf(t, registries["n1"])
		c.propose("x")
		c.crashAndRestart(c.leader())
		c.pass(time.Second)
		for id, registry := range registries {
			if problems, err := testutil.GatherAndLint(registry); err != nil || len(problems) > 0 {
				t.Errorf("%s: %v, %v", id, problems, err)
			}
			after := seriesOf(t, registry)
			for name, count := range after {
				if before[name] != count && !leaderOnly[name] {
					t.Errorf("%s: %s has %d series, %d on an idle node", id, name, count, before[name])
				}
			}
		}
	})
}

func TestMetrics_ShowHungDisk(t *testing.T) {
	registry := prometheus.NewRegistry()
	hangs := func() bool {
		families, err := registry.Gather()
		if err != nil {
			t.Error(err)
		}
		for _, family := range families {
			if family.GetName() == "raft_disk_hangs" {
				return family.GetMetric()[0].GetGauge().GetValue() == 1
			}
		}
		return false
	}
	run(t, 1, func(o *Options) { o.Metrics = registry }, func(c *cluster) {
		blocked := make(chan struct{})
		c.disks[c.leader()].set(func(d *disk) { d.blocked = blocked })
		if _, err := c.replicas["n1"].Propose([]byte("x")); err != nil {
			t.Error(err)
		}
		c.await("raft_disk_hangs to be 1", time.Minute, hangs)
		close(blocked)
		c.await("raft_disk_hangs to be 0", time.Second, func() bool { return !hangs() })
	})
}

var leaderOnly = map[string]bool{
	"raft_peer_match_index": true, "raft_peer_inflight_requests": true, "raft_peer_contact_age_seconds": true, "raft_peer_state": true,
}

// seriesOf counts the series of each metric.
func seriesOf(t *testing.T, registry *prometheus.Registry) map[string]int {
	t.Helper()
	families, err := registry.Gather()
	if err != nil {
		t.Fatal(err)
	}
	series := map[string]int{}
	for _, family := range families {
		series[family.GetName()] = len(family.GetMetric())
	}
	return series
}

// TestMetrics_HeartbeatPeak: the metric is the highest number of heartbeats in any second.
func TestMetrics_HeartbeatPeak(t *testing.T) {
	s := newStats(time.Unix(0, 0))
	for i := range 30 {
		s.heartbeatSent("n2", time.Unix(0, 0).Add(time.Duration(i)*50*time.Millisecond))
	}
	if got := s.peer("n2").perSecondMax; got != 20 {
		t.Errorf("at a 50 ms period the most in a second is %d, want 20", got)
	}
	for i := range 200 {
		s.heartbeatSent("n3", time.Unix(0, int64(i)))
	}
	if got := s.peer("n3").perSecondMax; got != 200 {
		t.Errorf("a burst of 200 shows as %d, want 200", got)
	}
}

func TestMetrics_EleventhHeartbeatOfASecondShows(t *testing.T) {
	for interval, want := range map[time.Duration]int{100 * time.Millisecond: 10, 100*time.Millisecond - 1: 11} {
		now := time.Unix(0, 5e8)
		s := newStats(now)
		for range 11 {
			now = now.Add(interval)
			s.heartbeatSent("n2", now)
		}
		if last, peak := s.heartbeatRate(now); last != want || peak != want {
			t.Errorf("every %v: rate %d and peak %d, want %d", interval, last, peak, want)
		}
		if last, peak := s.heartbeatRate(now.Add(time.Second)); last != 0 || peak != want {
			t.Errorf("every %v, a second later: rate %d and peak %d, want 0 and %d", interval, last, peak, want)
		}
	}
}

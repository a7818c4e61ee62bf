package view

import (
	"slices"
	"testing"
	"time"

	"whitewater/internal/evidence/observe"
)

func TestHeartbeats_FollowTheCounterAcrossARestart(t *testing.T) {
	const tick = 500 * time.Millisecond
	b := newHeartbeatBuilder(0)
	for _, s := range []struct{ ticks, start, sent, peak float64 }{
		{0, 1, 0, 0}, {1, 1, 4, 4}, {2, 1, 8, 8}, {3, 1, 12, 9}, {4, 1, 12, 9}, {8, 2, 0, 0}, {18, 2, 65, 13},
	} {
		b.add(observe.Sample{Node: "n1", Mono: int64(s.ticks) * int64(tick), Start: s.start, Series: map[string]float64{
			`raft_heartbeats_sent_total{peer="n2"}`:     s.sent,
			`raft_heartbeats_sent_total{peer="n3"}`:     s.sent / 2,
			`raft_heartbeats_per_second_max{peer="n2"}`: s.peak,
		}})
	}
	got := withDowntimes(b.rates["n1"], []Span{{From: 5 * tick, To: 7 * tick, Role: Down}})
	want := []Point{{0, 0}, {tick, 4}, {2 * tick, 8}, {4 * tick, 4}, {5 * tick, -1}, {8 * tick, 0}, {18 * tick, 13}}
	if !slices.Equal(got, want) {
		t.Errorf("rates are %v, want %v", got, want)
	}
	if peak := b.peaks["n1"][4].Value; peak != 9 {
		t.Errorf("the peak before the restart is %d, want 9", peak)
	}
}

package view

import (
	"slices"
	"testing"
	"time"

	"whitewater/internal/evidence/observe"
)

func TestHeartbeats_StandOverTheTimeThatTheyMeasure(t *testing.T) {
	const tick = 500 * time.Millisecond
	b := newHeartbeatBuilder(0, 0)
	for _, s := range []struct{ ticks, started, sent, peak float64 }{
		{2, 0, 20, 20}, {3, 0, 24, 20}, {4, 0, 28, 20}, {5, 0, 29, 20}, // a short rest joins the second before it
		{9, 8, 0, 0}, {18, 8, 65, 21},
	} {
		b.add(observe.Sample{Node: "n1", Mono: int64(s.ticks) * int64(tick), Start: s.started, Series: map[string]float64{
			"raft_monotonic_seconds":                    (s.ticks - s.started) * tick.Seconds(),
			`raft_heartbeats_sent_total{peer="n2"}`:     s.sent,
			`raft_heartbeats_sent_total{peer="n3"}`:     s.sent / 2,
			`raft_heartbeats_per_second_max{peer="n2"}`: s.peak,
		}})
	}
	got := b.finish()
	if want := []Point{{0, 20}, {2 * tick, 6}, {5 * tick, -1}, {8 * tick, 13}, {18 * tick, -1}}; !slices.Equal(got.Rates["n1"], want) {
		t.Errorf("rates are %v, want %v", got.Rates["n1"], want)
	}
	if want := []Point{{0, 20}, {5 * tick, -1}, {8 * tick, 21}, {18 * tick, -1}}; !slices.Equal(got.Peaks["n1"], want) {
		t.Errorf("peaks are %v, want %v", got.Peaks["n1"], want)
	}
	if want := (Range{8 * tick, 18 * tick}); got.Peak != 21 || got.Busiest != want {
		t.Errorf("the caption has %d in %v, want 21 in %v", got.Peak, got.Busiest, want)
	}
}

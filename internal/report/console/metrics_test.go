package console

import (
	"testing"
	"time"
)

func TestHeartbeatRates_CountTheLastSecondOfTheBusiestPeer(t *testing.T) {
	rates := heartbeatRates{recent: map[string][]heartbeatCount{}}
	for _, step := range []struct {
		ms         int64
		toN2, toN3 float64
		want       int
	}{
		{0, 100, 50, 0},
		{500, 102, 54, 4},
		{1000, 104, 58, 8},
		{1500, 106, 59, 5},
		{3500, 118, 59, 6}, // a late reading
		{4000, 1, 1, 0},    // a restart
	} {
		got := rates.add("n1", heartbeatCount{at: time.UnixMilli(step.ms), sent: map[string]float64{"n2": step.toN2, "n3": step.toN3}, peak: 9})
		if got.LastSecond != step.want || got.Peak != 9 {
			t.Errorf("at %d ms: got %+v, want %d and a peak of 9", step.ms, got, step.want)
		}
	}
}

package recording

import (
	"testing"
	"time"
)

func TestWaits_AddUpWithinAPeriod(t *testing.T) {
	start := time.Now()
	for _, c := range []struct {
		took, every time.Duration
		want        time.Duration
	}{
		{20 * time.Millisecond, 30 * time.Millisecond, 400 * time.Millisecond},
		{20 * time.Millisecond, 300 * time.Millisecond, 40 * time.Millisecond},
		{700 * time.Millisecond, time.Second, 700 * time.Millisecond},
		{-time.Millisecond, 10 * time.Millisecond, 0},
	} {
		w := waits{period: 600 * time.Millisecond}
		for i := range 100 {
			w.add(start.Add(time.Duration(i)*c.every), c.took)
		}
		if w.most != c.want {
			t.Errorf("waits of %v every %v: %v within 600ms, want %v", c.took, c.every, w.most, c.want)
		}
	}
}

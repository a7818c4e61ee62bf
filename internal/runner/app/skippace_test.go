package app

import (
	"testing"
	"time"
)

func TestSkipPace_TakesAStrideOnlyIfExactSkipsAreSlow(t *testing.T) {
	for name, c := range map[string]struct {
		gained, took time.Duration
		want         bool
	}{
		"the rest takes 22 s":        {5 * time.Minute, 2 * time.Second, false},
		"the rest takes 118 s":       {time.Minute, 2 * time.Second, true},
		"the speed is not yet known": {time.Second, time.Second, false},
		"the end is near":            {59 * time.Minute, time.Minute, false},
	} {
		pace := skipPace{whole: time.Hour}.after(c.gained, c.took)
		if got := pace.needsStride(c.gained); got != c.want {
			t.Errorf("%s: needs a stride: %v, want %v", name, got, c.want)
		}
		pace.takeStride()
		if pace.after(c.gained, c.took).needsStride(c.gained) {
			t.Errorf("%s: it needs a second stride", name)
		}
	}
}

func TestSkipPace_TellsTheTimeLeft(t *testing.T) {
	pace := skipPace{whole: 4 * time.Hour, betweenSteps: 3 * time.Second}.after(time.Hour, 5*time.Minute)
	if got, want := pace.describe(time.Hour, 2*time.Hour), "skipped 1h0m of 4h0m, about 15m left"; got != want {
		t.Errorf("exact: %q, want %q", got, want)
	}
	pace.takeStride()
	// Two hours take 8 s. The checks follow this step and four more.
	pace = pace.after(time.Hour, 4*time.Second)
	if got, want := pace.describe(2*time.Hour, 2*time.Hour), "skipped 2h0m of 4h0m, about 23s left, stride 28s"; got != want {
		t.Errorf("with a stride: %q, want %q", got, want)
	}
}

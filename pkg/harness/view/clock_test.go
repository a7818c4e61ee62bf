package view

import (
	"testing"
	"time"
)

// TestWallClock_Drift: a clock runs twice as fast from 2 s to 6 s, and jumps by 100 s at 4 s.
func TestWallClock_Drift(t *testing.T) {
	const s = time.Second
	c := wallClock{moves: []clockMove{{at: 2 * s, rate: 2}, {at: 4 * s, by: 100 * s}, {at: 6 * s, rate: 1}, {at: 60 * s}}}
	for _, line := range []struct{ wall, at time.Duration }{{s, s}, {4 * s, 3 * s}, {108 * s, 5 * s}, {112 * s, 8 * s}} {
		if got := c.read(line.wall); got != line.at {
			t.Errorf("a line of %v is at %v", line.at, got)
		}
	}
}

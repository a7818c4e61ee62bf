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

func TestSkip_BothTimes(t *testing.T) {
	const s = time.Second
	run := Run{Skips: []Skip{{Range: Range{2 * s, 4 * s}, Skipped: time.Hour}}}
	c := wallClock{moves: []clockMove{{at: 60 * s}}}
	c.addSkip(run.Skips[0])
	for _, line := range []struct {
		wall, at time.Duration
		text     string
	}{{s, s, ""}, {1803 * s, 3 * s, "30 min 3 s"}, {3610 * s, 10 * s, "1 h 0 min 10 s"}} {
		if at, text := c.read(line.wall), run.ProgramTime(line.at); at != line.at || text != line.text {
			t.Errorf("a line of %v is at %v, which the programs saw as %q", line.at, at, text)
		}
	}
}

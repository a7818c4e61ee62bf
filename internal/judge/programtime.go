package judge

import (
	"sort"
	"time"

	"whitewater/pkg/harness/load"
)

// This file converts true time, in which a run is recorded, to the time of the programs. Excuses count in the latter.

// programTime returns how much time has passed for the programs in a span. A skip is taken to run evenly, except while a tracer stood still.
func (tm *timing) programTime(s span) time.Duration {
	passed := s.length()
	for _, skip := range tm.course.Skips {
		whole := span{skip.From, skip.To}
		if skip.Skipped == 0 || s.to <= whole.from || whole.to <= s.from {
			continue
		}
		running := whole.without(tm.stalls())
		if len(running) == 0 {
			running = []span{whole}
		}
		share := float64(covered(running, s)) / float64(max(1, covered(running, whole)))
		passed += time.Duration(share * float64(skip.Skipped))
	}
	return passed
}

// later returns the true moment at which some nanoseconds have passed for the programs.
func (tm *timing) later(from, wait int64) int64 {
	if from == load.Forever {
		return from
	}
	return from + int64(sort.Search(int(wait), func(passed int) bool {
		return tm.programTime(span{from, from + int64(passed)}) >= time.Duration(wait)
	}))
}

// stalls returns when a tracer stood still.
func (tm *timing) stalls() (spans []span) {
	for _, d := range tm.course.Differences {
		if d.Lasted > 0 {
			spans = append(spans, span{d.From, d.From + int64(d.Lasted)})
		}
	}
	return spans
}

package testcmd

import (
	"time"

	"whitewater/internal/evidence/suite"
)

// A quick suite makes few requests, and can miss a broken replica by luck. So it must pass more often.
const (
	quickPasses = 10
	quickTime   = 2 * time.Second
)

// streak counts the passes of a suite in a row.
type streak struct {
	passes   int
	took     time.Duration
	relapses int // failures right after a pass
	wanted   int // passes, unless there is a relapse
}

// newStreak takes the size of the suite without faults. A pass that has stalled shows no more than that.
func newStreak(usual suite.Size) streak { return streak{wanted: usual.Passes()} }

func (s *streak) pass(size suite.Size) {
	s.passes++
	s.took += size.Time
	s.wanted = max(s.wanted, size.Passes()) // it may have skipped tests
}

// fail takes a failure. After one for which the system has had its time, a single pass may be luck, however large it is.
func (s *streak) fail(isLate bool) {
	if s.passes > 0 {
		s.relapses++
	}
	if s.passes > 0 || isLate {
		s.wanted = suite.LeastPasses
	}
	s.passes = 0
	s.took = 0
}

// isLongEnough demands more after each relapse. Otherwise a suite that fails every other time would only need enough attempts.
func (s *streak) isLongEnough() bool {
	if s.wanted < suite.LeastPasses {
		return s.passes >= s.wanted
	}
	factor := s.factor()
	isThorough := s.passes >= factor*quickPasses || s.took >= time.Duration(factor)*quickTime
	return isThorough && s.passes >= factor*suite.LeastPasses
}

func (s *streak) factor() int {
	const most = 4
	return min(1+s.relapses, most)
}

// least returns how long the streak must become at least, if it is not yet long enough.
func (s *streak) least() int { return max(s.factor()*s.wanted, s.passes+1) }

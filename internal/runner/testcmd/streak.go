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
}

func (s *streak) pass(took time.Duration) {
	s.passes++
	s.took += took
}

func (s *streak) fail() {
	if s.passes > 0 {
		s.relapses++
	}
	s.passes = 0
	s.took = 0
}

// isLongEnough demands more after each relapse. Otherwise a suite that fails every other time would only need enough attempts.
func (s *streak) isLongEnough() bool {
	factor := s.factor()
	isThorough := s.passes >= factor*quickPasses || s.took >= time.Duration(factor)*quickTime
	return isThorough && s.passes >= factor*suite.LeastPasses
}

func (s *streak) factor() int {
	const most = 4
	return min(1+s.relapses, most)
}

// least returns how long the streak must become at least, if it is not yet long enough.
func (s *streak) least() int { return max(s.factor()*suite.LeastPasses, s.passes+1) }

package suite

import "time"

// Size says how much one pass of a suite shows.
type Size struct {
	Tests int // 0: unknown
	Time  time.Duration
}

// The sizes from which on fewer passes are enough.
const (
	manyTests = 50
	longPass  = 15 * time.Second
)

// ShortPass is the time below which a suite is hardly longer than the start of its runner.
const ShortPass = 3 * time.Second

// BesideTests is what an attempt costs beside its tests.
const BesideTests = 400 * time.Millisecond

// IsCheaperAlone takes the times of one test and of its suite. A single test also needs a run without the fault on each system.
func IsCheaperAlone(one, all time.Duration) bool {
	return 3*(one+BesideTests) < 2*(all+BesideTests)
}

// Passes returns how many show that a system works, while nothing speaks against that.
func (s Size) Passes() int {
	switch {
	case s.Tests >= manyTests || s.Time >= longPass:
		return 1
	case s.Tests >= manyTests/2 || s.Time >= ShortPass:
		return 2
	}
	return LeastPasses
}

// IsLong reports whether a pass shows so much, and costs so much, that experiments should share it.
func (s Size) IsLong() bool { return s.Passes() == 1 && s.Time >= ShortPass }

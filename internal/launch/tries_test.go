package launch

import (
	"testing"

	"whitewater/internal/trial"
)

func TestSeed(t *testing.T) {
	if got := seedOfTry(7, 1); got != 7 {
		t.Errorf("the first try has seed %d, want the run's, 7", got)
	}
	seen := map[uint64]bool{}
	for try := 1; try <= trial.DefaultTries; try++ {
		seed := seedOfTry(7, try)
		if seed == 0 || seen[seed] || seed != seedOfTry(7, try) {
			t.Errorf("try %d: seed %d is 0, was used before, or changes", try, seed)
		}
		seen[seed] = true
	}
}

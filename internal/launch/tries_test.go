package launch

import (
	"errors"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/runner/scenario"
)

func TestUntilJudged(t *testing.T) {
	broken := errors.New("broken")
	for _, c := range []struct {
		name      string
		judgeable bool
		starved   bool
		verdicts  []check.Verdict // of each try; the last one repeats
		err       error
		tries     int
		want      check.Verdict
	}{
		{"caught at once", true, false, []check.Verdict{check.Pass}, nil, 1, check.Pass},
		{"caught on the third try", true, false, []check.Verdict{check.Unknown, check.Unknown, check.Pass}, nil, 3, check.Pass},
		{"not caught, although the run could show it", true, false, []check.Verdict{check.Fail, check.Pass}, nil, 1, check.Fail},
		{"sound nodes on a busy machine", false, true, []check.Verdict{check.Unknown, check.Pass}, nil, 2, check.Pass},
		{"a fault without effect in a user's file", false, false, []check.Verdict{check.Unknown, check.Pass}, nil, 1, check.Unknown},
		{"never shown", true, false, []check.Verdict{check.Unknown}, nil, DefaultTries, check.Unknown},
		{"the harness failed", true, false, []check.Verdict{check.Unknown}, broken, 1, check.Unknown},
	} {
		tries := 0
		result, err := untilJudged(DefaultTries, c.judgeable, func(try int) (scenario.Result, error) {
			tries++
			if try != tries {
				t.Errorf("%s: try %d is called number %d", c.name, tries, try)
			}
			return scenario.Result{Verdict: c.verdicts[min(try, len(c.verdicts))-1], Starved: c.starved}, c.err
		})
		if tries != c.tries || result.Verdict != c.want || !errors.Is(err, c.err) {
			t.Errorf("%s: %s after %d tries (%v), want %s after %d", c.name, result.Verdict, tries, err, c.want, c.tries)
		}
	}
}

func TestUntilJudged_InterruptionEndsIt(t *testing.T) {
	tries := 0
	_, err := untilJudged(DefaultTries, true, func(int) (scenario.Result, error) {
		tries++
		return scenario.Result{Verdict: check.Unknown, Interrupted: true}, nil
	})
	if tries != 1 || err != nil {
		t.Errorf("%d tries after an interruption (%v), want 1", tries, err)
	}
}

func TestSeed(t *testing.T) {
	if got := seedOfTry(7, 1); got != 7 {
		t.Errorf("the first try has seed %d, want the run's, 7", got)
	}
	seen := map[uint64]bool{}
	for try := 1; try <= DefaultTries; try++ {
		seed := seedOfTry(7, try)
		if seed == 0 || seen[seed] || seed != seedOfTry(7, try) {
			t.Errorf("try %d: seed %d is 0, was used before, or changes", try, seed)
		}
		seen[seed] = true
	}
}

package suite

import (
	"slices"
	"time"
)

// markBrief marks the failures whose tests were too brief for any wait of the try. "tests" has the times of all tests. If they do not
// account for each wait, one may have been in a hook that several tests share.
func (t *Try) markBrief(tests []time.Duration) {
	if len(t.Waits) == 0 || len(t.Waits) > min(len(tests), mostErrors) {
		return
	}
	waits := slices.Sorted(slices.Values(t.Waits))
	longest := slices.Sorted(slices.Values(tests))[len(tests)-len(waits):]
	for n, wait := range waits {
		if longest[n] < wait*9/10 {
			return
		}
	}
	for n, f := range t.Failures {
		t.Failures[n].IsBrief = f.Took > 0 && f.Took < waits[0]/2
	}
}

// shortestTimeLimit is the least time after which a runner ends a test.
const shortestTimeLimit = 500 * time.Millisecond

// markCutShort sets [Failure.MayBeCutShort] for the tests that have run long enough for a time limit. "tests" has the times of all tests.
func (t *Try) markCutShort(tests []time.Duration) {
	if len(tests) == 0 || slices.Max(tests) >= t.Slowest*9/10 { // reports round their times
		return
	}
	for n, f := range t.Failures {
		t.Failures[n].MayBeCutShort = f.Took >= shortestTimeLimit
	}
}

// waits returns those so far.
func (t *Tape) waits() []time.Duration {
	if t.idle < shortestSleep || len(t.try.Waits) > mostErrors {
		return t.try.Waits
	}
	return append(slices.Clip(t.try.Waits), t.idle)
}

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

// waits returns those so far.
func (t *Tape) waits() []time.Duration {
	if t.idle < shortestSleep || len(t.try.Waits) > mostErrors {
		return t.try.Waits
	}
	return append(slices.Clip(t.try.Waits), t.idle)
}

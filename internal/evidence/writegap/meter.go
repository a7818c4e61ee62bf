package writegap

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"whitewater/pkg/harness/load"
)

// Meter takes operations in any order. Its zero value is ready to use.
type Meter struct{ writes, reads []change }

// change is the beginning or the end of an operation.
type change struct {
	at             int64
	underWay       int8 // +1 or -1
	isAcknowledged bool
}

// Add takes one operation of the history.
func (m *Meter) Add(op load.Operation) {
	if op.Setup || op.Final {
		return
	}
	began := change{at: op.Call, underWay: 1}
	ended := change{at: op.Ended(), underWay: -1, isAcknowledged: op.Outcome == load.OK}
	if op.Writes() {
		m.writes = append(m.writes, began, ended)
	} else {
		m.reads = append(m.reads, began, ended)
	}
}

// Longest returns the longest time without an acknowledged write until the end of the load, in CLOCK_MONOTONIC nanoseconds.
// It returns 0 if no client has tried to write.
func (m *Meter) Longest(end int64) time.Duration {
	if len(m.writes) == 0 {
		return 0
	}
	return max(longestWait(m.writes, end), longestWait(slices.Concat(m.writes, m.reads), end))
}

// longestWait returns the most time that operations were under way between two acknowledgements.
func longestWait(changes []change, end int64) time.Duration {
	slices.SortFunc(changes, func(a, b change) int { return cmp.Compare(a.at, b.at) })
	var longest, waited time.Duration
	var underWay int
	var before int64
	for _, c := range changes {
		now := min(c.at, end)
		if underWay > 0 {
			waited += time.Duration(now - before)
		}
		longest = max(longest, waited)
		if c.isAcknowledged {
			waited = 0
		}
		underWay += int(c.underWay)
		before = now
	}
	return longest
}

// Text returns such a time in the form of the time without a leader, as in "2.104 s".
func Text(d time.Duration) string {
	return fmt.Sprintf("%.3f s", max(d, time.Millisecond).Seconds())
}

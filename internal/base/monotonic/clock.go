package monotonic

import (
	"math"
	"time"

	"whitewater/pkg/harness/record"
)

// NewClock returns a function like [record.Monotonic], which lags by about a microsecond. Go reads the same clock, but hides where it begins.
func NewClock() func() int64 {
	began, origin := time.Now(), int64(math.MinInt64)
	for range 8 { // whatever interrupts a reading makes it too low
		origin = max(origin, record.MonotonicAt(began))
	}
	return func() int64 { return origin + int64(time.Since(began)) }
}

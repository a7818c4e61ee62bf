//go:build linux && (amd64 || arm64)

package disk

import (
	"math"
	"time"
)

// SetClockRate tells how many seconds pass for the programs in one true second. The time limit of io_getevents follows it, because the Disk
// carries out that call.
func (d *Disk) SetClockRate(rate float64) { d.clockRate.Store(&rate) }

func (d *Disk) rate() float64 {
	if rate := d.clockRate.Load(); rate != nil && *rate > 0 {
		return *rate
	}
	return 1
}

// countDown returns a function that tells how much true time is left of a program's time limit; at most an hour.
func (d *Disk) countDown(limit time.Duration) func() time.Duration {
	left, last, rate := float64(limit), d.skippedNow(), d.rate()
	return func() time.Duration {
		now, next := d.skippedNow(), d.rate()
		left -= float64(now.Sub(last)) * min(rate, next) // a wait must not end early
		last, rate = now, next
		return time.Duration(min(math.Ceil(left/rate), float64(time.Hour)))
	}
}

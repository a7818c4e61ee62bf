package lock

import (
	"slices"
	"time"

	"whitewater/internal/check"
	"whitewater/pkg/harness/load"
)

// sureShare is how much of a lease is relied on. The rest allows for a server that rounds.
const sureShare = 0.9

// faultSlack is how far the date of a fault may be from its effect.
const faultSlack = int64(time.Second)

// leaseEnd returns the first moment at which a lease that was asked for at "from" may have run out. No node can know that its clock is
// fast, so the fastest clock in that time counts. "byWall" allows the lease to follow the wall clock.
func leaseEnd(run *check.Run, from int64, lease time.Duration, byWall bool) int64 {
	jumped, rate := int64(load.Forever), 1.0
	for _, f := range run.Faults {
		began := f.From - faultSlack
		switch {
		case byWall && f.Kind == check.FaultClock && len(run.Nodes) == 1: // with one clock, only a jump during the lease matters
			for _, at := range []int64{f.From, f.End()} {
				if at >= from-faultSlack {
					jumped = min(jumped, at-faultSlack)
				}
			}
		case byWall && len(run.Nodes) != 1 && (f.Kind == check.FaultClock || f.Kind == check.FaultDrift): // from then on, the nodes' wall clocks differ
			jumped = min(jumped, began)
		case f.Kind == check.FaultDrift && began < from+int64(lease) && from < f.End():
			rate = max(rate, f.Rate)
		}
	}
	end := from + int64(float64(lease)*sureShare/rate)
	for _, s := range run.Skips {
		if from < s.To && s.From < end {
			end = max(s.From, end-int64(s.Skipped))
		}
	}
	return min(jumped, end)
}

// blameClock returns the end of a sentence about a wall clock that jumped between two moments; "" if none did.
func blameClock(run *check.Run, from, to int64) string {
	for _, f := range slices.Backward(run.Faults) {
		for _, at := range []int64{f.From, f.To} {
			if f.Kind == check.FaultClock && at != 0 && from-faultSlack <= at && at <= to {
				return "; a wall clock jumped at " + run.Offset(at) + ": measure leases with the monotonic clock, or promise " + check.PromiseWallClockLeases
			}
		}
	}
	return ""
}

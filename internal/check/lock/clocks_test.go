package lock

import (
	"testing"
	"time"

	"whitewater/internal/check"
	"whitewater/pkg/harness/record"
)

func TestLeaseEnd_CountsSkippedTime(t *testing.T) {
	const s = int64(time.Second)
	run := &check.Run{Skips: []record.Skip{{From: 20 * s, To: 21 * s, Skipped: 5 * time.Second}}}
	for from, want := range map[int64]int64{5: 14, 12: 20, 19: 23, 22: 31} {
		if got := leaseEnd(run, from*s, 10*time.Second, false); got != want*s {
			t.Errorf("a lease from %d s ends at %v, want %d s", from, time.Duration(got), want)
		}
	}
}

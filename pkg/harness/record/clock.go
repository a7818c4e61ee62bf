package record

import (
	"fmt"
	"time"

	"golang.org/x/sys/unix"
)

// Monotonic returns CLOCK_MONOTONIC in nanoseconds. All processes of a machine share this clock, and it never jumps. It
// panics on a system without it, where the harness cannot run.
func Monotonic() int64 {
	var now unix.Timespec
	if err := unix.ClockGettime(unix.CLOCK_MONOTONIC, &now); err != nil {
		panic(fmt.Errorf("read CLOCK_MONOTONIC: %w", err))
	}
	return now.Nano()
}

// MonotonicAt returns what [Monotonic] showed at a time.
func MonotonicAt(t time.Time) int64 { return Monotonic() - int64(time.Since(t)) }

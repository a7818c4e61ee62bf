//go:build linux && amd64

package clock

import (
	"math"
	"math/bits"
)

// id is Linux's number of a clock.
type id int32

const (
	realtime id = iota
	monotonic
	_ // the processor time of the process
	_ // and of the thread
	monotonicRaw
	realtimeCoarse
	monotonicCoarse
	boottime
	realtimeAlarm
	boottimeAlarm
	_
	tai
	clockIDs

	unmoved id = -1
)

// source returns the kernel's clock from which a node's clock is computed, or unmoved. Clocks that must agree have the same source.
func (c id) source() id {
	switch c {
	case realtime, realtimeCoarse, realtimeAlarm:
		return realtime
	case monotonic, monotonicCoarse:
		return monotonic
	case boottime, boottimeAlarm:
		return boottime
	case monotonicRaw, tai:
		return c
	}
	return unmoved
}

// isCoarse reports whether a clock shows the time of the kernel's last tick.
func (c id) isCoarse() bool { return c == realtimeCoarse || c == monotonicCoarse }

func (c id) isWall() bool { return c.source() == realtime || c == tai }

// driftBits is the number of binary places of a drift.
const driftBits = 32

// setting says how one clock of a node follows that of the kernel. Times are nanoseconds.
type setting struct {
	since  int64 // the kernel's time at the last change
	offset int64 // how far the node was ahead then
	drift  int64 // the rate minus 1, as a fixed-point number
}

func driftOf(rate float64) int64 { return int64(math.Round((rate - 1) * (1 << driftBits))) }

// after returns the setting for a kernel that has missed so much time.
func (s setting) after(skipped int64) setting {
	return setting{s.since - skipped, s.offset + skipped, s.drift}
}

// nodeTime converts a time of the kernel, exactly as the vDSO does.
func (s setting) nodeTime(kernel int64) int64 { return s.since + s.offset + s.nodeSpan(kernel-s.since) }

// longestTick is how far a coarse clock can lag, in nanoseconds. If it seems to lag more, the host's clock was set back.
const longestTick = 1_000_000_000

// nodeTick converts the time of a tick, exactly as the vDSO does. A change counts as a tick, or a new rate could make the result go back.
func (s setting) nodeTick(kernel int64) int64 {
	if s.since-kernel <= longestTick {
		kernel = max(kernel, s.since)
	}
	return s.nodeTime(kernel)
}

// kernelTime returns the first time of the kernel at which the node's clock has reached a time.
func (s setting) kernelTime(node int64) int64 { return s.since + s.kernelSpan(node-s.offset-s.since) }

// nodeSpan converts a duration, and rounds down.
func (s setting) nodeSpan(kernel int64) int64 {
	return scale(kernel, 1<<driftBits+s.drift, 1<<driftBits)
}

// kernelSpan converts a duration, and rounds up, so that no wait ends early.
func (s setting) kernelSpan(node int64) int64 {
	return -scale(-node, 1<<driftBits, 1<<driftBits+s.drift)
}

// longest is a duration of 146 years, which can be added to any time of the kernel.
const longest = 1 << 62

// scale returns n*times/by, rounded down and limited to ±longest.
func scale(n, times, by int64) int64 {
	quotient, rest := uint64(longest), uint64(0)
	if high, low := bits.Mul64(uint64(max(n, -n)), uint64(times)); high < uint64(by)/4 {
		quotient, rest = bits.Div64(high, low, uint64(by))
	}
	if n < 0 {
		return -int64(quotient + min(rest, 1))
	}
	return int64(quotient)
}

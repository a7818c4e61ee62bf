package kv

import (
	"sync/atomic"
	"time"
)

// logClock chooses the timestamps of commands. This "log time" follows the leader's wall clock, but it runs at most a tenth faster or
// slower than real time. So it does not jump when a clock is wrong or is corrected, and sessions do not all expire at once.
type logClock struct{ last atomic.Pointer[logTime] }

// logTime is the time of the last command that was applied.
type logTime struct {
	ms    uint64    // milliseconds since 1970
	known time.Time // when this node applied it
}

const maxDrift = 10 // the log's clock runs at most 1/maxDrift faster or slower than real time

// applied notes the log's time after entries were applied.
func (c *logClock) applied(ms uint64) {
	if last := c.last.Load(); ms > 0 && (last == nil || last.ms != ms) {
		c.last.Store(&logTime{ms: ms, known: time.Now()})
	}
}

// next returns the time for a command that is proposed now. wall is the time of this node's wall clock.
func (c *logClock) next(wall time.Time) uint64 {
	now := uint64(max(0, wall.UnixMilli()))
	last := c.last.Load()
	if last == nil {
		return now
	}
	elapsed := uint64(time.Since(last.known).Milliseconds())
	return min(max(now, last.ms+elapsed-elapsed/maxDrift), last.ms+elapsed+elapsed/maxDrift)
}

// difference returns how far this node's wall clock is ahead of the log's clock.
func (c *logClock) difference(wall time.Time) time.Duration {
	last := c.last.Load()
	if last == nil {
		return 0
	}
	return wall.Sub(time.UnixMilli(int64(last.ms))) - time.Since(last.known)
}

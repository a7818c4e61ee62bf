package kv

import (
	"sync"
	"time"
)

// logClock chooses the timestamps of commands. This "log time" follows the leader's wall clock, but it runs at most a tenth faster or
// slower than real time. So it does not jump when a clock is wrong or is corrected, and sessions do not all expire at once.
//
// There is one exception: if a command takes longer than maxLead to commit, applying it sets the clock back (see applied). Log time
// then falls behind real time, so sessions expire later.
type logClock struct {
	mu      sync.Mutex
	last    uint64    // timestamp of the last applied command, in milliseconds since 1970; 0 before the first
	reading time.Time // log time at setAt; the current log time is reading + time.Since(setAt)
	setAt   time.Time
}

const (
	maxDrift = 10          // the clock runs at most 1/maxDrift faster or slower than real time
	maxLead  = time.Second // when a command is applied, the clock may be at most this far ahead of the command's timestamp
)

// applied records ms as the timestamp of the last applied command. If the clock is behind ms, it moves forward to ms. If it is more than
// maxLead ahead of ms, it moves back until it is maxLead ahead.
// Some lead is normal: a command gets its timestamp when it is proposed, and the clock keeps running while it is being committed.
func (c *logClock) applied(ms uint64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if ms == 0 || ms == c.last {
		return
	}
	now, timestamp := time.Now(), time.UnixMilli(int64(ms))
	if c.last == 0 {
		c.reading, c.setAt = timestamp, now
	}
	c.last = ms
	lead := c.reading.Add(now.Sub(c.setAt)).Sub(timestamp)
	if c.reading.Before(timestamp) || lead > maxLead {
		c.reading, c.setAt = timestamp.Add(min(max(lead, 0), maxLead)), now
	}
}

// lastTimestamp returns the timestamp of the last applied command, or 0 if there is none.
func (c *logClock) lastTimestamp() uint64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.last
}

// next returns the timestamp for a command that is proposed now. It first advances log time by the time elapsed since setAt, and adds
// or subtracts up to a tenth of that amount to get closer to wall, the time on this node's wall clock.
func (c *logClock) next(wall time.Time) uint64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.last == 0 {
		return timestampOf(wall)
	}
	elapsed := time.Since(c.setAt)
	advance := min(max(wall.Sub(c.reading), elapsed-elapsed/maxDrift), elapsed+elapsed/maxDrift)
	c.reading, c.setAt = c.reading.Add(advance), c.setAt.Add(elapsed)
	return timestampOf(c.reading)
}

// difference returns how far this node's wall clock is ahead of the log's clock.
func (c *logClock) difference(wall time.Time) time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.last == 0 {
		return 0
	}
	return wall.Sub(c.reading.Add(time.Since(c.setAt)))
}

func timestampOf(t time.Time) uint64 { return uint64(max(0, t.UnixMilli())) }

const (
	clockCheckInterval = 5 * time.Second
	maxClockDifference = time.Minute
)

// WatchClock compares this node's wall clock with log time until done is closed. It logs a warning each time the difference grows beyond
// a minute.
func (s *Service) WatchClock(done <-chan struct{}) {
	check, warned := time.Tick(clockCheckInterval), false
	var first uint64
	for {
		select {
		case <-done:
			return
		case <-check:
		}
		// After a restart, the last command in the log may be hours old. Wait for a new one before comparing the clocks.
		if last := s.machine.clock.lastTimestamp(); first == 0 || last == first {
			first = last
			continue
		}
		difference := s.machine.clock.difference(s.options.Now())
		wrong := difference.Abs() > maxClockDifference
		if wrong && !warned {
			s.options.Logger.Warn("this node's clock differs from the log's time: a clock is wrong, or a node restarted long after the last write",
				"ahead_by", difference.Round(time.Second))
		}
		warned = wrong
	}
}

package view

import "time"

// wallClock converts the wall times in a log to times of the run. A scenario may have moved the node's clock, which shifts the times in its
// log. Some programs, such as raftnode, still log the true time.
type wallClock struct {
	zero  time.Duration // when the run started, relative to the start of the clients
	moves []clockMove   // clock moves after the last line read; the last element marks the end of the run
	by    time.Duration // sum of the clock moves before that line
	from  time.Duration // time of the last clock move before that line
}

type clockMove struct{ at, by time.Duration }

// clockSlack is the tolerance when a line's time is compared with the time of a clock move. The wall clock is not exact.
const clockSlack = 50 * time.Millisecond

func (r *reader) wallClock(node string) wallClock {
	zero := r.since(r.result.Clock)
	c := wallClock{zero: zero, from: zero}
	for _, m := range r.result.Clocks {
		if m.Node == node {
			c.moves = append(c.moves, clockMove{r.since(m.Mono), m.By})
		}
	}
	c.moves = append(c.moves, clockMove{at: zero + r.run.Took})
	return c
}

// read converts the wall time of a log line, counted from the start of the run, to a time of the run. Call it for the lines in order. It
// assumes the fewest clock moves that explain the line's time.
func (c *wallClock) read(wall time.Duration) time.Duration {
	by, from := c.by, c.from
	for i, next := range c.moves {
		if at := c.zero + wall - by; from-clockSlack <= at && at <= next.at+clockSlack {
			c.moves, c.by, c.from = c.moves[i:], by, from
			return at
		}
		by, from = by+next.by, next.at
	}
	return c.zero + wall - c.by
}

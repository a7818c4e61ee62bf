package view

import (
	"cmp"
	"slices"
	"time"
)

// wallClock converts the wall times in a log to times of the run. A scenario may have moved the node's clock, which shifts the times in its
// log. With libfaketime, some programs still log the true time.
type wallClock struct {
	zero  time.Duration // when the run started, relative to the start of the clients
	moves []clockMove   // clock moves after the last line read; the last element marks the end of the run
	from  time.Duration // time of the last clock move before that line
	by    time.Duration // how far the clock was ahead then
	drift float64       // what it has gained in each second since
}

type clockMove struct {
	at, by time.Duration
	rate   float64 // 0: as before
}

// clockSlack is the tolerance when a line's time is compared with the time of a clock move. The wall clock is not exact.
const clockSlack = 50 * time.Millisecond

func (r *reader) wallClock(node string) wallClock {
	zero := r.since(r.result.Clock)
	c := wallClock{zero: zero, from: zero}
	for _, m := range r.result.Clocks {
		if m.Node == node {
			c.moves = append(c.moves, clockMove{r.since(m.Mono), m.By, m.Rate})
		}
	}
	for _, s := range r.run.Skips {
		c.addSkip(s)
	}
	c.moves = append(c.moves, clockMove{at: zero + r.run.Took})
	return c
}

// addSkip takes a skip for a clock that runs evenly fast.
func (c *wallClock) addSkip(s Skip) {
	i, rate := 0, 1.0
	for ; i < len(c.moves) && c.moves[i].at <= s.From; i++ {
		rate = cmp.Or(c.moves[i].rate, rate)
	}
	fast := 1 + float64(s.Skipped)/float64(s.To-s.From)
	c.moves = slices.Insert(c.moves, i, clockMove{at: s.From, rate: rate * fast}, clockMove{at: s.To, rate: rate})
}

// read converts the wall time of a log line, counted from the start of the run, to a time of the run. Call it for the lines in order. It
// assumes the fewest clock moves that explain the line's time.
func (c *wallClock) read(wall time.Duration) time.Duration {
	for later := *c; len(later.moves) > 0; later.pass() {
		slack := time.Duration(float64(clockSlack) / max(1, (1+later.drift)/10)) // in a skip, it would be minutes of the log
		if at := later.convert(wall); later.from-slack <= at && at <= later.moves[0].at+slack {
			*c = later
			break
		}
	}
	return c.convert(wall)
}

func (c *wallClock) convert(wall time.Duration) time.Duration {
	return c.from + time.Duration(float64(c.zero+wall-c.by-c.from)/(1+c.drift))
}

// pass applies the next move.
func (c *wallClock) pass() {
	next := c.moves[0]
	c.by += next.by + time.Duration(float64(next.at-c.from)*c.drift)
	if c.moves, c.from = c.moves[1:], next.at; next.rate != 0 {
		c.drift = next.rate - 1
	}
}

package jepsen

import (
	"errors"
	"fmt"
	"math"
	"strconv"
	"time"

	"whitewater/internal/command/jepsen/edn"
)

// The values of Options.Order. Without one, the order is that of the file, as long as its times allow it.
const (
	byFile = "file"
	byTime = "time"
)

var errTimeGoesBack = errors.New("the time goes back")

// clock follows the times of a file. A stamp is a time in the unit of the file.
type clock struct {
	timed            bool
	fractions        bool // the unit is a second, and else a nanosecond
	earliest, latest float64
	clients          mark // the latest stamp of a client
	index            mark // the highest :index of an invocation
}

// mark is a number, and the line that has it.
type mark struct {
	value float64
	line  int
}

// stamp returns the time of an entry, and whether it has one. Without times, entries are a millisecond apart.
func (c *clock) stamp(v edn.Value) (float64, bool) {
	t, ok := parseTime(v)
	switch {
	case !ok && !c.timed:
		c.latest += float64(time.Millisecond)
		return c.latest, false
	case !ok:
		return c.latest, false
	case !c.timed:
		c.timed, c.earliest, c.latest = true, t, t
	}
	c.earliest, c.latest, c.fractions = min(c.earliest, t), max(c.latest, t), c.fractions || t != math.Trunc(t)
	return t, true
}

// parseTime reads a number or a date. Jepsen writes -1 for no time.
func parseTime(v edn.Value) (float64, bool) {
	switch v.Kind() {
	case edn.Integer:
		n, _ := v.Int()
		return float64(n), n >= 0
	case edn.String, edn.Atom:
		text := string(v.Name())
		if t, err := strconv.ParseFloat(text, 64); err == nil {
			return math.Abs(t), t >= 0 && t < math.MaxInt64
		}
		for _, layout := range []string{time.RFC3339, "2006-01-02T15:04:05", time.DateTime + "Z07:00", time.DateTime} {
			if t, err := time.Parse(layout, text); err == nil {
				return float64(t.UnixNano()), t.UnixNano() >= 0
			}
		}
	}
	return 0, false
}

// span returns the difference of two stamps as a duration. Numbers with fractions that span years are no seconds.
func (c *clock) span(difference float64) time.Duration {
	if c.fractions && c.latest-c.earliest < 1e8 {
		difference *= float64(time.Second)
	}
	return time.Duration(difference)
}

// at returns the place of a stamp in the report. It is final only at the end of the file.
func (c *clock) at(stamp float64) time.Duration {
	return c.span(min(max(stamp, c.earliest), c.latest) - c.earliest)
}

func (c *clock) end() time.Duration { return c.at(c.latest) }

// follow checks that the entry of a client fits the order of the file. began is the latest stamp before its invocation, if it is a
// completion.
//
// A client takes the time and then writes the entry, so entries may overtake each other a little. But an operation cannot have ended
// before an entry that was written before it began.
func (c *clock) follow(here, began mark) error {
	later := c.clients
	if here.value < began.value {
		later = began
	} else if c.span(later.value-here.value) < time.Second {
		if here.value > later.value {
			c.clients = here
		}
		return nil
	}
	return fmt.Errorf("%w from %s in line %d to %s: add --order time if this file joins logs with one clock, or --order file if its lines are in the true order",
		errTimeGoesBack, strconv.FormatFloat(later.value, 'f', -1, 64), later.line, strconv.FormatFloat(here.value, 'f', -1, 64))
}

// followIndex is follow for an invocation without a time.
func (c *clock) followIndex(v edn.Value, line int) error {
	n, ok := v.Int()
	if !ok || n < 0 {
		return nil
	}
	if float64(n) < c.index.value {
		return fmt.Errorf("the index goes back from %.0f in line %d to %d: sort the entries, or add --order file if the lines are in the true order", c.index.value, c.index.line, n)
	}
	c.index = mark{float64(n), line}
	return nil
}

// place returns a number that has the order of the stamps, none of which is negative.
func place(stamp float64) int64 { return int64(math.Float64bits(stamp)) }

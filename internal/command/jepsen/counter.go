package jepsen

import (
	"context"
	"errors"

	"whitewater/internal/base/plural"
	"whitewater/internal/check/counter"
	"whitewater/internal/command/jepsen/edn"
)

// counters is the model "counter".
type counters struct {
	initial int64
	ops     []counter.Op
	indexes []int // of ops in the history
}

func newCounter(o Options) model {
	initial, _ := o.initial.Int()
	return &counters{initial: initial}
}

func (c *counters) add(s step) error {
	read := s.f == "read"
	n, ok := s.value.Int()
	if !ok && (s.value.Kind() != edn.Nil || !read && s.ended != endedFail) { // a counter that does not exist yet is 0
		return errors.New("the value of a counter is a whole number")
	}
	if read {
		n -= c.initial
	}
	c.ops, c.indexes = append(c.ops, counter.Op{Read: read, Value: n, Outcome: s.outcome(), Call: s.call, Return: s.end()}), append(c.indexes, s.index)
	return nil
}

func (c *counters) judge(_ context.Context, v *verdict) {
	r := counter.Check(c.ops)
	for _, bad := range r.Violations {
		v.fail([]int{c.indexes[bad.Read]}, "a read returned %d, but the counter was between %d and %d",
			c.initial+c.ops[bad.Read].Value, c.initial+bad.Lower, c.initial+bad.Upper)
	}
	if r.Reads == 0 {
		v.idle("no read succeeded")
	}
	v.pass("%s %s bounds", plural.Count(r.Reads, "read"), plural.Agree(r.Reads, "is within its", "are within their"))
}

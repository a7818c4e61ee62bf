package load

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strconv"

	"whitewater/pkg/harness/record"
)

// client executes one operation at a time.
type client struct {
	options   Options
	endpoints Endpoints
	conn      Conn
	rand      *rand.Rand // for pauses and the choice of nodes; operations come from the generator

	number      int
	incarnation int                // increases after each operation of unknown outcome
	values      int                // number of values made in this incarnation
	known       map[string]version // by key: what the client saw last
	leader      string             // the node that accepted the last write
	pinned      string             // the only node that the client may call; "": any
	first       string             // the node to call first; "": any
}

// version is the state of a key, as a response has shown it. Its zero value is a key that does not exist.
type version struct {
	revision uint64
	value    string // "" if it is not known
}

func newClient(o Options, endpoints Endpoints, number int) *client {
	return &client{
		options:     o,
		endpoints:   endpoints,
		conn:        o.Driver.Connect(),
		rand:        clientRand(o.Seed, number, "client"),
		number:      number,
		incarnation: 1,
		known:       map[string]version{},
	}
}

func (c *client) name() string { return fmt.Sprintf("c%d.%d", c.number, c.incarnation) }

func (c *client) close() { c.conn.Close() }

// do executes one operation until its outcome is settled or Options.Deadline has passed.
func (c *client) do(ctx context.Context, s step) Operation {
	op := Operation{ID: s.id, Client: c.name(), Kind: s.kind, Key: s.key, Call: record.Monotonic(), Outcome: Failed}
	c.setInput(&op)
	deadline, cancel := context.WithTimeout(ctx, c.options.Deadline)
	defer cancel()
	c.ask(deadline, op.Kind, func(node Node) (next string, done bool) {
		return c.try(ctx, &op, node) // use ctx, not deadline: cancelling an attempt would make its outcome unknown
	})
	op.Return = record.Monotonic()
	switch op.Outcome {
	case OK:
		c.remember(op)
	case Unknown:
		op.Return = Forever
		c.startAnew()
	}
	return op
}

// setInput gives the operation its value or token, and the version that it expects.
func (c *client) setInput(op *Operation) {
	switch op.Kind {
	case Echo, Add:
		op.Input = strconv.Itoa(op.ID)
	case Put, CAS, Append:
		c.values++
		op.Input = fmt.Sprintf("%s.%d", op.Client, c.values)
	}
	switch op.Kind {
	case Append:
		op.Input += ";"
	case CAS:
		op.Expect = c.known[op.Key].revision
		if op.Expect == 0 {
			op.ExpectValue = c.known[op.Key].value
		}
	}
}

// try makes one attempt. "done" is true if the operation must not be tried again. Otherwise "next" is the URL of the node to try next, or
// "" if the reply names none.
func (c *client) try(ctx context.Context, op *Operation, node Node) (next string, done bool) {
	ctx, cancel := context.WithTimeout(ctx, c.options.RequestTimeout)
	defer cancel()
	a := Attempt{Node: node.ID, URL: node.URL, Call: record.Monotonic()}
	if len(op.Attempts) == 0 {
		op.Call = a.Call
	}
	reply := c.conn.Do(ctx, node, op)
	if reply.Prepared {
		return reply.Next, false
	}
	a.Return, a.Status, a.Outcome = record.Monotonic(), reply.Status, reply.Outcome
	a.Err, a.Invalid, a.Local = reply.Err, reply.Invalid, reply.Local
	op.Attempts = append(op.Attempts, a)
	switch reply.Outcome {
	case OK:
		op.Outcome = OK
		if op.Kind.Write() {
			c.leader = node.ID
		}
		return "", true
	case Unknown:
		op.Outcome = Unknown
		if op.Kind.Write() && !reply.Repeatable {
			return "", true
		}
	}
	return reply.Next, reply.Final
}

// remember notes the version of the key that an operation has shown.
func (c *client) remember(op Operation) {
	v := version{revision: op.Revision}
	switch op.Kind {
	case Get:
		v.value = op.Output
	case Put:
		v.value = op.Input
	case CAS:
		if op.Swapped {
			v.value = op.Input
		}
	case Delete:
		v = version{}
	}
	c.known[op.Key] = v
}

// startAnew gives the client a new name and connection after an operation of unknown outcome. The old connection and its session must not
// be used again, because the operation may still take effect.
func (c *client) startAnew() {
	c.incarnation++
	c.values = 0
	c.conn.Close()
	c.conn = c.options.Driver.Connect()
}

package load

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"

	"whitewater/pkg/harness/record"
)

// client executes one operation at a time.
type client struct {
	options   Options
	endpoints Endpoints
	conn      Conn
	rand      *rand.Rand // for pauses and the choice of nodes; operations come from the generator

	number      int
	incarnation int    // increases after each operation of unknown outcome
	name        string // of this incarnation
	leader      string // the node that accepted the last write
	pinned      string // the only node that the client may call; "": any
	first       string // the node to call first; "": any
}

func newClient(o Options, endpoints Endpoints, number int) *client {
	c := &client{options: o, endpoints: endpoints, conn: o.Driver.Connect(), rand: clientRand(o.Seed, number, "client"), number: number}
	c.rename()
	return c
}

func (c *client) rename() {
	c.incarnation++
	c.name = fmt.Sprintf("c%d.%d", c.number, c.incarnation)
}

// home returns the node that the client's number chooses for it.
func (c *client) home() string {
	if nodes := c.endpoints(); len(nodes) > 0 {
		return nodes[(c.number-1)%len(nodes)].ID
	}
	return ""
}

// nodeAt returns the node that has a URL; "" if there is none.
func (c *client) nodeAt(url string) string {
	if url == "" {
		return ""
	}
	for _, n := range c.endpoints() {
		if n.URL == url {
			return n.ID
		}
	}
	return ""
}

func (c *client) close() { c.conn.Close() }

// do executes one operation until its outcome is settled or Options.Deadline has passed.
func (c *client) do(ctx context.Context, op Operation) Operation {
	op.Client, op.Call, op.Outcome = c.name, record.Monotonic(), Failed
	op.Micro = slices.Clone(op.Micro) // the driver fills in the reads, and the caller may use the operation again
	deadline, cancel := context.WithTimeout(ctx, c.options.Deadline)
	defer cancel()
	c.ask(deadline, op.Writes(), func(node Node) (next string, done bool) {
		next, done = c.try(ctx, &op, node) // use ctx, not deadline: cancelling an attempt would make its outcome unknown
		return next, done || c.options.LikeJepsen && len(op.Attempts) > 0
	})
	op.Return = record.Monotonic()
	if op.Outcome == Unknown {
		op.Return = Forever
		c.startAnew()
	}
	return op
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
	reply := c.options.padding.do(ctx, c.conn, node, op)
	if reply.Prepared {
		return reply.Next, false
	}
	a.Return, a.Status, a.Outcome = record.Monotonic(), reply.Status, reply.Outcome
	a.Err, a.Invalid, a.Local = reply.Err, reply.Invalid, reply.Local
	if reply.AnyNode {
		a.Node, a.URL = "", ""
	}
	a.Next = c.nodeAt(reply.Next)
	op.Attempts = append(op.Attempts, a)
	switch reply.Outcome {
	case OK:
		op.Outcome = OK
		if op.Writes() {
			c.leader = node.ID
		}
		return "", true
	case Unknown:
		op.Outcome = Unknown
		if op.Writes() && !reply.Repeatable {
			return "", true
		}
	}
	return reply.Next, reply.Final
}

// startAnew gives the client a new name and connection after an operation of unknown outcome. The old connection and its session must not
// be used again, because the operation may still take effect.
func (c *client) startAnew() {
	c.rename()
	if conn, ok := c.conn.(Renewer); ok {
		conn.Renew()
		return
	}
	c.conn.Close()
	c.conn = c.options.Driver.Connect()
}

package drivertest

import (
	"context"
	"log/slog"
	"strings"
	"testing"
	"time"

	"whitewater/internal/driver"
	"whitewater/pkg/harness/load"
)

// Client calls one node as the clients of a load do.
type Client struct {
	t     *testing.T
	Conn  load.Conn
	Node  load.Node
	known map[string]load.Operation // by key: the last one that showed its value
}

// NewClient returns a client that is closed at the end of the test.
func NewClient(t *testing.T, d load.Driver, url string) *Client {
	c := &Client{t: t, Conn: d.Connect(), Node: load.Node{ID: "n1", URL: url}, known: map[string]load.Operation{}}
	t.Cleanup(c.Conn.Close)
	return c
}

// Try makes one attempt.
func (c *Client) Try(op *load.Operation) load.Reply {
	ctx, cancel := context.WithTimeout(c.t.Context(), 20*time.Second)
	defer cancel()
	for {
		if reply := c.Conn.Do(ctx, c.Node, op); !reply.Prepared || ctx.Err() != nil {
			return reply
		}
	}
}

// Send makes attempts until MongoDB's library has connected, which can take long on a busy machine.
func (c *Client) Send(op *load.Operation) (reply load.Reply) {
	for range 100 {
		reply = c.Try(op)
		isConnecting := strings.Contains(reply.Err, "server selection") || strings.Contains(reply.Err, "checking out a connection")
		if !isConnecting {
			break
		}
	}
	return reply
}

// Do makes an operation that must succeed, and returns it with its results.
func (c *Client) Do(kind load.Kind, key, input string) load.Operation {
	c.t.Helper()
	op := load.Operation{Kind: kind, Key: key, Input: input}
	if last := c.known[key]; kind == load.CAS {
		if op.Expect = last.Revision; op.Expect == 0 {
			op.ExpectValue = last.Output
		}
	}
	if reply := c.Send(&op); reply.Outcome != load.OK {
		c.t.Fatalf("%s(%s, %s): %+v", kind, key, input, reply)
	}
	if kind == load.Get {
		c.known[key] = op
	}
	return op
}

// Get checks the value of a key.
func (c *Client) Get(key string, found bool, value string) {
	c.t.Helper()
	if op := c.Do(load.Get, key, ""); op.Found != found || op.Output != value {
		c.t.Errorf("get(%s) = %q, found %t; want %q, found %t", key, op.Output, op.Found, value, found)
	}
}

// New returns the driver for a spec.
func New(t *testing.T, e driver.Entry, s driver.Spec) load.Driver {
	t.Helper()
	config, err := s.TLS.Config()
	if err != nil {
		t.Fatal(err)
	}
	d, err := e.New(s, driver.Options{TLS: config, Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	return d
}

// Open is like New, and also returns a function that asks the node at a URL until it answers.
func Open(t *testing.T, e driver.Entry, s driver.Spec, url string) (load.Driver, func(text string) map[string]any) {
	asker, ok := New(t, e, s).(driver.Asker)
	if !ok {
		t.Fatalf("%s is no Asker", e.Name)
	}
	t.Cleanup(asker.Close)
	return asker.(load.Driver), func(text string) (answer map[string]any) {
		t.Helper()
		Eventually(t, "it answers "+text, func() bool {
			var err error
			if answer, err = asker.Ask(t.Context(), url, text); err != nil {
				t.Log(err)
			}
			return err == nil
		})
		return answer
	}
}

// Await waits until n operations of a load have succeeded.
func Await(t *testing.T, l *load.Load, n int) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
	defer cancel()
	if err := l.AwaitOK(ctx, n); err != nil {
		t.Fatal(err)
	}
}

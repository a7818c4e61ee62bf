package redis

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/gomodule/redigo/redis"

	"whitewater/internal/base/plural"
	"whitewater/internal/driver"
	"whitewater/internal/network/route"
	"whitewater/pkg/harness/load"
)

// Entry returns the code of the driver.
func Entry() driver.Entry {
	return driver.Entry{
		Name: "redis",
		New: func(s driver.Spec, o driver.Options) (load.Driver, error) {
			return Redis{Wait: s.Wait, PrimaryReads: s.Reads == driver.ReadsPrimary, TLS: o.TLS}, nil
		},
	}
}

// Redis implements load.Driver.
type Redis struct {
	// Wait is the number of replicas that must confirm an operation with WAIT. With fewer, its outcome is unknown.
	Wait int
	// PrimaryReads refuses a read at a replica.
	PrimaryReads bool
	// TLS is used for URLs that begin with rediss://; nil: the defaults.
	TLS *tls.Config
}

// Kinds implements load.Driver.
func (Redis) Kinds() []load.Kind { return append(load.Kinds(), load.Acquire, load.Release) }

// Connect implements load.Driver.
func (d Redis) Connect() load.Conn { return &redisConn{driver: d, open: map[string]redis.Conn{}} }

func (d Redis) dial(ctx context.Context, url string) (redis.Conn, error) {
	options := []redis.DialOption{redis.DialTLSConfig(d.TLS), redis.DialContextFunc(route.Dial)}
	if deadline, ok := ctx.Deadline(); ok { // the library's handshake does not end with the context
		options = append(options, redis.DialTLSHandshakeTimeout(max(time.Millisecond, time.Until(deadline))))
	}
	return redis.DialURLContext(ctx, url, options...)
}

type redisConn struct {
	driver Redis
	open   map[string]redis.Conn // by URL
}

// Close implements load.Conn.
func (c *redisConn) Close() {
	for url := range c.open {
		c.drop(url)
	}
}

func (c *redisConn) drop(url string) {
	c.open[url].Close() // an error does not matter: nobody waits for a response
	delete(c.open, url)
}

// demandPrimary begins each script with a write that changes nothing. A replica refuses it. Otherwise it would run a script that only
// compares, and answer from its old copy.
const demandPrimary = `
if redis.call('EXISTS', KEYS[1]) == 1 then
	redis.call('SETNX', KEYS[1], '')
else
	redis.call('DEL', KEYS[1])
end`

// swapScript sets a key if it has the expected value. Without an expected value, the key must not exist.
const swapScript = demandPrimary + `
local value = redis.call('GET', KEYS[1])
if value == (ARGV[2] or false) then
	redis.call('SET', KEYS[1], ARGV[1])
	return 1
end
return 0`

// Do implements load.Conn.
func (c *redisConn) Do(ctx context.Context, node load.Node, op *load.Operation) load.Reply {
	conn := c.open[node.URL]
	if conn == nil {
		var err error
		if conn, err = c.driver.dial(ctx, node.URL); err != nil {
			return load.Reply{Outcome: load.Refused, Err: err.Error()}
		}
		c.open[node.URL] = conn
	}
	err := c.driver.execute(ctx, conn, op)
	if errors.Is(err, driver.ErrReplica) {
		return driver.ReplyTo(driver.NotApplied(err))
	}
	if err == nil && c.driver.Wait > 0 {
		if err := c.driver.confirm(ctx, conn, op); err != nil {
			c.drop(node.URL)
			if !changed(op) {
				err = driver.NotApplied(err)
			}
			op.Output, op.Found, op.Swapped = "", false, false
			return driver.ReplyTo(err)
		}
	}
	if err != nil {
		outcome, next := load.Unknown, ""
		if response, ok := errors.AsType[redis.Error](err); !ok {
			c.drop(node.URL)
		} else if refuses(response) {
			outcome, next = load.Refused, movedTo(response, node.URL, op.Attempts)
		}
		return load.Reply{Outcome: outcome, Err: err.Error(), Next: next}
	}
	return load.Reply{Outcome: load.OK}
}

// movedTo returns the URL of the node to which a cluster has redirected an operation; "" if it has not. A node is tried only once that way,
// because the others name a dead primary until they learn of its successor.
func movedTo(e redis.Error, from string, earlier []load.Attempt) string {
	words := strings.Fields(string(e)) // MOVED, the slot, and host:port
	to, err := url.Parse(from)
	if err != nil || len(words) != 3 || words[0] != "MOVED" {
		return ""
	}
	to.Host = words[2]
	if slices.ContainsFunc(earlier, func(a load.Attempt) bool { return a.URL == to.String() }) {
		return ""
	}
	return to.String()
}

// changed reports whether an operation that was executed has written something.
func changed(op *load.Operation) bool {
	return op.Kind == load.Put || op.Kind == load.Append || op.Swapped || op.Kind == load.Delete && op.Found ||
		op.Kind == load.Release || op.Kind == load.Acquire && op.Output != ""
}

// confirm waits until enough replicas have all that the operation wrote or saw. WAIT covers only writes, so an operation that changed
// nothing is followed by one. That also exposes a primary whose replicas have left it.
func (d Redis) confirm(ctx context.Context, conn redis.Conn, op *load.Operation) error {
	if !changed(op) {
		if _, err := redis.DoContext(conn, ctx, "INCR", "{"+op.Key+"}.confirmations"); err != nil { // in the slot of the key
			return err
		}
	}
	replicas, err := redis.Int(redis.DoContext(conn, ctx, "WAIT", d.Wait, 0))
	if err == nil && replicas < d.Wait {
		err = fmt.Errorf("%d of %s have confirmed it", replicas, plural.Count(d.Wait, "replica"))
	}
	return err
}

// get reads a key. With PrimaryReads, it asks for the node's role in the same transaction.
func (d Redis) get(ctx context.Context, conn redis.Conn, key string) (any, error) {
	if !d.PrimaryReads {
		return redis.DoContext(conn, ctx, "GET", key)
	}
	if err := errors.Join(conn.Send("MULTI"), conn.Send("ROLE"), conn.Send("GET", key)); err != nil {
		return nil, err
	}
	replies, err := redis.Values(redis.DoContext(conn, ctx, "EXEC"))
	if errors.Is(err, redis.ErrNil) {
		err = driver.ErrUnreadable // it must not pass for a missing key
	}
	if err != nil || len(replies) != 2 {
		return nil, cmp.Or(err, driver.ErrUnreadable)
	}
	if role, _ := redisValue(replies[0]).([]any); len(role) == 0 || role[0] != "master" {
		return nil, driver.ErrReplica
	}
	return replies[1], nil
}

func (d Redis) execute(ctx context.Context, conn redis.Conn, op *load.Operation) error {
	do := func(command string, args ...any) (any, error) { return redis.DoContext(conn, ctx, command, args...) }
	var err error
	switch op.Kind {
	case load.Get:
		op.Output, err = redis.String(d.get(ctx, conn, op.Key))
		op.Found = err == nil
		if errors.Is(err, redis.ErrNil) {
			err = nil
		}
	case load.Acquire, load.Release:
		err = redisLock(ctx, conn, op)
	case load.Put:
		_, err = do("SET", op.Key, op.Input)
	case load.Append:
		_, err = do("APPEND", op.Key, op.Input)
	case load.Delete:
		op.Found, err = redis.Bool(do("DEL", op.Key))
	case load.CAS:
		args := []any{swapScript, 1, op.Key, op.Input}
		if op.ExpectValue != "" {
			args = append(args, op.ExpectValue)
		}
		op.Swapped, err = redis.Bool(do("EVAL", args...))
	}
	return err
}

// refuses reports whether an error response means that the command had no effect. Redis returns the listed errors before it executes a
// command. Any other error may come after the command took effect, especially from other stores with this protocol.
func refuses(e redis.Error) bool {
	code, _, _ := strings.Cut(string(e), " ")
	if code == "ERR" && strings.Contains(string(e), ": -READONLY ") { // from a script, before Redis 7
		return true
	}
	return slices.Contains([]string{
		"ASK", "BUSY", "CLUSTERDOWN", "LOADING", "MASTERDOWN", "MISCONF", "MOVED", "NOAUTH", "NOPERM", "NOREPLICAS", "OOM", "READONLY", "TRYAGAIN",
	}, code)
}

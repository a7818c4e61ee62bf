package driver

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/gomodule/redigo/redis"

	"whitewater/pkg/harness/load"
)

// Redis is the driver of Redis and of other stores with its protocol. Compare-and-set compares values, and needs Lua scripts.
type Redis struct{}

// Kinds implements load.Driver.
func (Redis) Kinds() []load.Kind { return load.Kinds() }

// Connect implements load.Driver.
func (Redis) Connect() load.Conn { return &redisConn{open: map[string]redis.Conn{}} }

type redisConn struct {
	open map[string]redis.Conn // by URL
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

// swapScript sets a key if it has the expected value. Without an expected value, the key must not exist.
const swapScript = `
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
		if conn, err = redis.DialURLContext(ctx, node.URL); err != nil {
			return load.Reply{Outcome: load.Refused, Err: err.Error()}
		}
		c.open[node.URL] = conn
	}
	if err := execute(ctx, conn, op); err != nil {
		outcome := load.Unknown
		if response, ok := errors.AsType[redis.Error](err); !ok {
			c.drop(node.URL)
		} else if refuses(response) {
			outcome = load.Refused
		}
		return load.Reply{Outcome: outcome, Err: err.Error()}
	}
	return load.Reply{Outcome: load.OK}
}

func execute(ctx context.Context, conn redis.Conn, op *load.Operation) error {
	do := func(command string, args ...any) (any, error) { return redis.DoContext(conn, ctx, command, args...) }
	var err error
	switch op.Kind {
	case load.Get:
		op.Output, err = redis.String(do("GET", op.Key))
		op.Found = err == nil
		if errors.Is(err, redis.ErrNil) {
			err = nil
		}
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
	return slices.Contains([]string{
		"ASK", "BUSY", "CLUSTERDOWN", "LOADING", "MASTERDOWN", "MISCONF", "MOVED", "NOAUTH", "NOPERM", "NOREPLICAS", "OOM", "READONLY", "TRYAGAIN",
	}, code)
}

package client

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"time"

	"whitewater/pkg/kv/api"
	"whitewater/pkg/wire"
)

// maxPause is the longest time between two tries. The pause grows by only a quarter each time, so it stays short compared with the
// outage.
const maxPause = 100 * time.Millisecond

// call retries a method until it succeeds, the error is not temporary, or ctx ends.
func (c *Client) call(ctx context.Context, method string, args *api.Args) (*api.Reply, error) {
	var last error
	uncertain := false
	for pause := time.Millisecond; ; pause = min(pause*5/4, maxPause) {
		reply, err := c.try(ctx, method, args)
		if err == nil {
			return reply, nil
		}
		if t, ok := errors.AsType[*temporary](err); ok {
			last, uncertain = t.error, uncertain || t.uncertain
			select {
			case <-time.After(rand.N(pause)):
				if ctx.Err() == nil {
					continue
				}
			case <-ctx.Done():
			}
			err = fmt.Errorf("%w; before: %w", ctx.Err(), last)
		}
		if uncertain && method != "Get" {
			err = fmt.Errorf("%w: %w", ErrOutcomeUnknown, err)
		}
		return nil, fmt.Errorf("%s: %w", method, err)
	}
}

// repeatable reports whether it is safe to send the request again. A repeated CreateSession at worst leaves an unused session.
func repeatable(method string, args *api.Args) bool {
	return args.Sequence > 0 || method == "Get" || method == "CreateSession" || method == "DeleteSession"
}

// temporary is an error after which a retry may succeed. The retry cannot make the call take effect twice.
type temporary struct {
	error
	uncertain bool // the call may have had its effect
}

// try sends one request, and chooses the node for the next one.
func (c *Client) try(ctx context.Context, method string, args *api.Args) (*api.Reply, error) {
	node, address, err := c.node()
	if err != nil {
		return nil, err
	}
	again := repeatable(method, args)
	if again {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, c.options.RetryAfter)
		defer cancel()
	}
	reply, err := node.call(ctx, method, args)
	if err != nil {
		return nil, c.broken(address, err, again)
	}
	if reply.Error != "" {
		return nil, c.refused(address, reply, again)
	}
	return reply, nil
}

// broken converts the error of a failed RPC. It returns a *temporary if the call can be retried. "again" means that the call is repeatable.
func (c *Client) broken(address string, err error, again bool) error {
	unreachable, unsent := errors.AsType[*wire.UnreachableError](err)
	if unsent && errors.Is(unreachable.Cause, api.ErrUnauthorized) {
		return fmt.Errorf("%s: %w", address, api.ErrUnauthorized)
	}
	unsent = unsent || errors.Is(err, wire.ErrOverloaded)
	_, answered := errors.AsType[*wire.Error](err) // an RPC error from the node, such as an unknown method
	switch {
	case answered, errors.Is(err, wire.ErrFrameTooLarge), errors.Is(err, wire.ErrUnencodable):
		return err
	case errors.Is(err, wire.ErrClientClosed): // the retry fails at once; Client.call then adds ErrOutcomeUnknown if needed
		return &temporary{err, !unsent}
	}
	c.moveOn(address, "") // so that the next call does not wait for the same frozen node
	if !unsent && !again {
		return fmt.Errorf("%w: %w", ErrOutcomeUnknown, err)
	}
	return &temporary{err, !unsent}
}

// refused converts an error reply. It returns a *temporary if the call can be retried. "again" means that the call is repeatable.
func (c *Client) refused(address string, reply *api.Reply, again bool) error {
	err := refusal(reply)
	switch reply.Error {
	case "not_leader", "no_leader", "transferring", "overloaded", "disk_full", "stopping", "timeout", "leadership_lost", "in_flight":
		if reply.Unknown && !again {
			return fmt.Errorf("%w: %w", ErrOutcomeUnknown, err)
		}
		c.moveOn(address, reply.Leader)
		return &temporary{err, reply.Unknown}
	}
	return err
}

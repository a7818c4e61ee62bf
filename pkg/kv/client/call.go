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

// call is one call of the application, with all its tries.
type call struct {
	client *Client
	method string
	args   *api.Args

	uncertain bool // a try may have had its effect, or may still have it
	detours   int  // tries that a node has left unanswered while it served other calls
	detour    int  // for Client.node: the next try avoids the target of the other callers
}

// call retries a method until it succeeds, the error is not temporary, or ctx ends.
func (c *Client) call(ctx context.Context, method string, args *api.Args) (*api.Reply, error) {
	k := call{client: c, method: method, args: args}
	reply, err := k.run(ctx)
	if err == nil {
		return reply, nil
	}
	if k.uncertain && method != "Get" {
		err = fmt.Errorf("%w: %w", ErrOutcomeUnknown, err)
	}
	return nil, fmt.Errorf("%s: %w", method, err)
}

func (k *call) run(ctx context.Context) (*api.Reply, error) {
	var last error
	for pause := time.Millisecond; ctx.Err() == nil; pause = min(pause*5/4, maxPause) {
		reply, temporary, err := k.try(ctx)
		if !temporary || k.uncertain && !k.repeatable() {
			return reply, err
		}
		if last == nil || ctx.Err() == nil {
			last = err
		}
		select {
		case <-time.After(rand.N(pause)):
		case <-ctx.Done():
		}
	}
	switch {
	case last == nil:
		return nil, ctx.Err()
	case errors.Is(last, ctx.Err()):
		return nil, last
	}
	return nil, fmt.Errorf("%w; before: %w", ctx.Err(), last)
}

// repeatable reports whether it is safe to send the request again. A repeated CreateSession at worst leaves an unused session.
func (k *call) repeatable() bool {
	return k.args.Sequence > 0 || k.method == "Get" || k.method == "CreateSession" || k.method == "DeleteSession"
}

// try sends one request, and chooses the node for the next one. "temporary" means that another try may succeed.
func (k *call) try(ctx context.Context) (reply *api.Reply, temporary bool, err error) {
	n, err := k.client.node(k.detour)
	if err != nil {
		return nil, false, err
	}
	k.detour = 0
	limited := ctx
	if k.repeatable() {
		var cancel context.CancelFunc
		limited, cancel = context.WithTimeout(ctx, k.client.options.RetryAfter)
		defer cancel()
	}
	began := n.mark()
	reply, alone, err := n.call(limited, k.method, k.args)
	switch {
	case err == nil && reply.Error == "":
		return reply, false, nil
	case err == nil:
		return nil, k.refused(n, reply), refusal(reply)
	case unauthorized(err):
		return nil, false, fmt.Errorf("%s: %w", n.options.Address, api.ErrUnauthorized)
	}
	k.uncertain = k.uncertain || !withoutEffect(err)
	if reason, ok := errors.AsType[replaced](context.Cause(n.closed)); ok {
		return nil, true, reason
	}
	switch _, held := errors.AsType[heldBack](err); {
	case held, errors.Is(err, wire.ErrOverloaded), errors.Is(err, wire.ErrClientClosed): // after Close, the next try fails at once
	case permanent(err):
		return nil, false, err
	case ctx.Err() != nil:
		n.unanswered(began)
	case alone, limited.Err() != nil && n.sentSince(began): // the cause may be this request alone
		n.unanswered(began)
		k.detours++
		k.detour = k.detours
	case limited.Err() != nil:
		n.unanswered(began)
		n.leave()
	default:
		n.leave()
	}
	return nil, true, err
}

// refused handles an error reply, and reports whether it is temporary.
func (k *call) refused(n *node, reply *api.Reply) bool {
	switch {
	case reply.Error == "session_expired", reply.Error == "sequence_too_old", reply.Error == "in_flight":
		// This try has no effect. The node says "unknown" because of earlier tries, which k.uncertain covers.
	case reply.Unknown:
		k.uncertain = true
	case k.args.Sequence > 0 && reply.Index > 0: // the session has stored this result, so it holds for all tries
		k.uncertain = false
	}
	switch reply.Error {
	case "not_leader", "no_leader", "stopping", "timeout", "leadership_lost":
		k.client.moveOn(n.options.Address, reply.Leader)
		return true
	case "overloaded", "transferring", "disk_full", "in_flight": // a write stays: this is the leader, and no other node would accept it
		if k.method == "Get" {
			k.detours++
			k.detour = k.detours
		}
		return true
	}
	return false
}

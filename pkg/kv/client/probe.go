package client

import (
	"context"
	"errors"
	"fmt"
	"time"

	"whitewater/pkg/kv/api"
	"whitewater/pkg/wire"
)

// mark is a moment, and the bytes that a node had sent until then.
type mark struct {
	at       time.Time
	received int64
}

func (n *node) mark() mark { return mark{time.Now(), n.received.Load()} }

func (n *node) sentSince(m mark) bool { return n.received.Load() != m.received }

// unanswered notes that a call has ended without an answer. That does not show a fault of the node, because the caller may have allowed
// too little time. If the node has sent nothing since the call began, a probe decides.
func (n *node) unanswered(began mark) {
	if n.sentSince(began) {
		return
	}
	if old := n.silence.Load(); old == nil || n.sentSince(*old) {
		n.silence.Store(&began)
	}
	n.startProbe()
}

// silentFor returns how long the node has sent nothing although a call was unanswered; 0 if that is not so.
func (n *node) silentFor() time.Duration {
	if since := n.silence.Load(); since != nil && !n.sentSince(*since) {
		return time.Since(since.at)
	}
	return 0
}

// isSilent reports whether calls should wait for a probe. A write that went to a frozen node would have an unknown outcome. After a short
// silence of a node that has answered before, the wait would only delay the callers.
func (n *node) isSilent() bool {
	silent := n.silentFor()
	return silent > n.patience/8 || silent > 0 && n.received.Load() == 0
}

// probe is a call that asks a node for its limits. A node answers it at once, even without a leader. It belongs to no caller.
type probe struct {
	done   chan struct{} // closed when limits or err is set
	limits *limits
	err    error
}

// startProbe returns the probe that is under way, or a new one.
func (n *node) startProbe() *probe {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.probing == nil {
		n.probing = &probe{done: make(chan struct{})}
		go n.run(n.probing)
	}
	return n.probing
}

// run makes the call of a probe. All callers leave a node that sends nothing during it.
func (n *node) run(p *probe) {
	defer close(p.done)
	began, known := n.mark(), new(limits)
	ctx, cancel := context.WithTimeout(context.Background(), max(n.patience-n.silentFor(), n.patience/4))
	defer cancel()
	err := n.Call(ctx, api.Service+".Batch", api.BatchArgs{}, &known.BatchReply, nil)
	switch {
	case err == nil, errors.Is(err, wire.ErrUnknownMethod):
		p.limits = known
		n.limits.Store(known)
	case ctx.Err() != nil: // not wrapped: no caller's deadline has passed
		p.err = fmt.Errorf("%s does not answer", n.options.Address)
	default:
		p.err = err
	}
	if p.err != nil && !n.sentSince(began) {
		n.leave()
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	n.probing = nil
}

// heldBack is the error of a request that was not sent, because it waited for a probe in vain.
type heldBack struct{ error }

func (e heldBack) Unwrap() error { return e.error }

// awaitProbe waits until the node answers a probe. Its error is a heldBack.
func (n *node) awaitProbe(ctx context.Context) (*limits, error) {
	p := n.startProbe()
	select {
	case <-p.done:
		if p.err != nil {
			return nil, heldBack{p.err}
		}
		return p.limits, nil
	case <-ctx.Done():
		return nil, heldBack{fmt.Errorf("%s has not answered yet", n.options.Address)}
	}
}

package client

import (
	"context"
	"time"
)

// A node is looked at in ticks, so that a call needs no timer of its own. The silence that starts a search is shorter than an election.
const (
	watchTick   = 100 * time.Millisecond
	silentTicks = 4
)

// beginCall counts a call for watch. The caller must call endCall.
func (n *node) beginCall() {
	n.begun.Add(1)
	select {
	case n.called <- struct{}{}:
	default:
	}
}

func (n *node) endCall() { n.ended.Add(1) }

// watch runs until the node is closed. While calls wait and the node sends nothing, it lets search look for a leader elsewhere.
func (n *node) watch(search func(context.Context, *node)) {
	for {
		select {
		case <-n.closed.Done():
			return
		case <-n.called:
		}
		for n.watchSilence(search) {
		}
	}
}

// watchSilence returns true as soon as the node has sent something, and false if no call waits for it.
func (n *node) watchSilence(search func(context.Context, *node)) bool {
	ctx, cancel := context.WithCancel(n.closed)
	defer cancel()
	began := n.mark()
	for ticks := 1; ; ticks++ {
		ended := n.ended.Load()
		if !pause(ctx, watchTick) || n.begun.Load() == ended {
			return false
		}
		if n.sentSince(began) {
			return true
		}
		if ticks == silentTicks {
			go search(ctx, n)
		}
	}
}

// pause waits for d. It returns false if ctx ends first.
func pause(ctx context.Context, d time.Duration) bool {
	select {
	case <-time.After(d):
		return true
	case <-ctx.Done():
		return false
	}
}

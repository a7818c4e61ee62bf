package client

import (
	"context"
	"fmt"
	"sync/atomic"

	"whitewater/pkg/kv/api"
)

// A node closes a connection on which a call arrives that is far above its limits. So a large call is first compared with the limits.
const (
	alwaysFits = 3 << 10 // bytes of key and value that no node closes a connection for, whatever its settings are
	mostShared = 4 << 20 // a larger request would hold up the shared connection for too long
)

// limits are what a node accepts. Those that an older node does not report are 0.
type limits struct {
	api.BatchReply
	largest atomic.Int64 // size of a request that the node has accepted
}

// sizeOf returns the bytes of a request's key and value.
func sizeOf(args *api.Args) int { return len(args.Key) + len(args.Value) }

// refuse returns the reply that the node would give to a key or value that is too large, or nil.
func (l *limits) refuse(args *api.Args) *api.Reply {
	what, size, most := "key", len(args.Key), int(l.MaxKeyBytes)
	if size <= most {
		what, size, most = "value", len(args.Value), int(l.MaxValueBytes)
	}
	if most == 0 || size <= most {
		return nil
	}
	return &api.Reply{Error: "too_large", Message: fmt.Sprintf("the %s has %d bytes: at most %d are allowed", what, size, most)}
}

// fits reports whether a request of this size is safe on the shared connection.
func (l *limits) fits(size int) bool {
	return size <= mostShared && int64(size) <= max(int64(l.MaxKeyBytes)+int64(l.MaxValueBytes), int64(l.MaxBytes), l.largest.Load())
}

// accepted notes that the node has accepted a request of this size.
func (l *limits) accepted(size int) {
	if int64(size) > l.largest.Load() {
		l.largest.Store(int64(size)) // if it replaces a larger size, another request goes alone
	}
}

// knownLimits returns the node's limits. If they are not known, it starts to ask for them and returns nil.
func (n *node) knownLimits() *limits {
	known := n.limits.Load()
	if known == nil {
		n.startProbe()
	}
	return known
}

// awaitLimits returns the node's limits, and asks for them if necessary.
func (n *node) awaitLimits(ctx context.Context) (*limits, error) {
	if known := n.limits.Load(); known != nil {
		return known, nil
	}
	return n.awaitProbe(ctx)
}

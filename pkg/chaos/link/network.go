package link

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"whitewater/pkg/chaos/event"
	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/chaos/socket"
)

// Options configure a Network. A field is required unless its comment allows nil.
type Options struct {
	Seed        uint64 // the seed for the random decisions of toxics
	Logger      *slog.Logger
	Limits      Limits
	DialTimeout time.Duration // for one connection to an upstream
	Events      *event.Hub
	Metrics     prometheus.Registerer
	Observer    Observer // nil: none
	Recorder    Recorder // nil: none
}

// Limits bound what connections can use. Each must be positive.
type Limits struct {
	MaxConnections   int // per link; further ones are reset
	MaxBufferedBytes int // bytes that wait in faults, per connection and direction; at this limit the proxy stops reading
	MaxBufferedTotal int // the same for all connections together; at this limit, directions that hold 1 MiB or more stop reading
	MaxFrameBytes    int
	MaxPending       int // requests without a response, per connection
	MaxMethods       int // RPC methods per link that get their own metric label; the rest are labelled "other"
}

// Recorder records the decisions of message faults, or supplies them in a replay. It must not wait.
type Recorder interface {
	// Recall returns the outcome from the record that is being replayed, if there is one.
	Recall(fault.Decision) (fault.Outcome, bool)
	// Record is called with each decision. Its Body is valid during the call only.
	Record(fault.Decision)
}

// Network holds the shared resources and the current policies of all links of one proxy.
type Network struct {
	Options
	metrics  *vectors
	policies atomic.Pointer[map[*Link]*Policy] // replaced as a whole
	pipes    socket.Pipes
	buffers  socket.Buffers
	waiting  atomic.Int64  // bytes that wait in faults, summed over all connections
	tickets  atomic.Uint64 // the last ticket (sequence number) that a Hold fault gave to a message

	ctx    context.Context // ends with the network
	cancel context.CancelFunc
	wg     sync.WaitGroup // accept loops and pumps
}

// NewNetwork returns a network without links.
func NewNetwork(o Options) *Network {
	n := &Network{Options: o, metrics: newVectors(o.Metrics)}
	n.ctx, n.cancel = context.WithCancel(context.Background())
	n.policies.Store(&map[*Link]*Policy{})
	return n
}

// Publish replaces the policies of all links at one moment, and returns the links whose policy has changed. A link that is missing from
// `next` counts as deleted. The network takes ownership of the map. Call Enforce for each link returned.
func (n *Network) Publish(next map[*Link]*Policy) (changed []*Link) {
	before := *n.policies.Load()
	for l, p := range next {
		if old := before[l]; old != nil && p.equal(old) {
			next[l] = old
		} else {
			p.prepare()
			changed = append(changed, l)
		}
	}
	for l := range before {
		if next[l] == nil {
			changed = append(changed, l)
		}
	}
	n.policies.Store(&next)
	return changed
}

// Waiting returns how many bytes wait in faults, of all connections.
func (n *Network) Waiting() int64 { return n.waiting.Load() }

// Close waits until all connections have ended. All links must have been deleted before.
func (n *Network) Close() {
	n.cancel()
	n.wg.Wait()
	n.pipes.Close()
}

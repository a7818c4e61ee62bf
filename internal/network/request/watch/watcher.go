package watch

import (
	"cmp"
	"container/list"
	"net/netip"
	"sync"
	"time"

	"whitewater/internal/base/monotonic"
	"whitewater/internal/network/request"
)

const (
	maxConnections = 4096    // the one that was silent for the longest time makes room
	maxPending     = 100_000 // requests of all connections; one that has more goes on in turns
)

// A pipeline can carry requests much faster than they can be recorded. So that it is not slowed down, it goes on in turns once the
// requests of all connections have exceeded this rate by the burst.
const (
	maxRate  = 20_000 // a second
	maxBurst = 150_000
	interval = int64(time.Second / maxRate)
)

// Flow is one direction of a connection.
type Flow struct {
	From, To         string
	FromPort, ToPort uint16
}

func (f Flow) opposite() Flow { return Flow{f.To, f.From, f.ToPort, f.FromPort} }

// Segment is one of TCP. Its data is valid only during a call.
type Segment struct {
	Flow
	Source, Destination netip.Addr
	Seq, Acked          uint32
	SYN, ACK, FIN, RST  bool
	Data                []byte
}

// Watcher follows connections from their first segment on. Its methods may be called from any goroutine, but Sent not from one that is
// locked to its thread.
type Watcher struct {
	found    func(request.Record)
	now      func() int64
	stopping sync.WaitGroup // parsers

	mu       sync.Mutex
	byFlow   map[Flow]*connection // from the caller; nil after Close
	serving  serving
	byAge    list.List
	moments  []request.Moment // of the last segment
	sampled  []*call          // likewise: see [sample]
	cuttable []*call          // likewise: those whose replies can be cut in it
	opened   int
	pending  int
	paced    int64 // when the last request would have come at maxRate
}

// New returns a watcher that calls "found" at the end of each request. That must not block.
func New(found func(request.Record)) *Watcher {
	return &Watcher{found: found, now: monotonic.NewClock(), byFlow: map[Flow]*connection{}, serving: serving{}}
}

// Sent takes a segment that a node has sent, whether or not it will arrive. It returns the requests and replies that their receiver
// cannot act on without this segment. The list is valid until the next call.
func (w *Watcher) Sent(s Segment) []request.Moment {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.moments = w.moments[:0]
	if c := w.byFlow[s.Flow]; s.SYN && !s.ACK {
		w.open(s, c)
	} else if c != nil {
		w.byAge.MoveToBack(c.place)
		c.fromCaller(s)
	} else if c := w.byFlow[s.opposite()]; c != nil {
		c.fromCallee(s)
	}
	for _, one := range w.sampled {
		one.noteErrors()
	}
	w.sampled = w.sampled[:0]
	for _, one := range w.cuttable {
		one.offerCut()
	}
	w.cuttable = w.cuttable[:0]
	w.serving.attribute(w.moments)
	return w.moments
}

func (w *Watcher) open(s Segment, old *connection) {
	switch {
	case w.byFlow == nil, old != nil && old.requests.first == s.Seq+1:
		return
	case old != nil:
		old.close(request.Abandoned)
	case len(w.byFlow) >= maxConnections:
		w.byAge.Front().Value.(*connection).close(request.Unseen)
	}
	w.opened++
	c := &connection{watcher: w, flow: s.Flow, number: w.opened, protocol: request.TCP, open: map[*call]bool{}}
	c.usage.caller = netip.AddrPortFrom(s.Source, s.FromPort)
	c.usage.callee = netip.AddrPortFrom(s.Destination, s.ToPort)
	c.requests.first, c.place = s.Seq+1, w.byAge.PushBack(c)
	c.connecting, w.byFlow[s.Flow] = c.ask(request.Connect), c
}

// isFlooded reports whether a segment with so many new requests is too much.
func (w *Watcher) isFlooded(requests int) bool {
	return requests > 0 && w.pending > maxPending || requests > 1 && w.paced-w.now() > maxBurst*interval
}

// Delivered says that a segment has reached its receiver, which may acknowledge it later. "span" is how many sequence numbers it uses.
func (w *Watcher) Delivered(f Flow, seq, span uint32) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if d := w.directionOf(f); d != nil {
		d.deliver(seq, span)
	}
}

// Cut says that a cut has stopped a segment.
func (w *Watcher) Cut(f Flow) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if d := w.directionOf(f); d != nil {
		d.isCut = true
	}
}

// directionOf returns nil unless the flow belongs to an established connection.
func (w *Watcher) directionOf(f Flow) *direction {
	switch c := w.of(f); {
	case c == nil, c.connecting != nil:
		return nil
	case c.flow == f:
		return &c.requests
	default:
		return &c.replies
	}
}

// Reset says that a reset has reached its receiver, which nobody acknowledges, or that a fault has closed the connection for it.
func (w *Watcher) Reset(f Flow) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if c := w.byFlow[f.opposite()]; c != nil {
		c.close(request.Closed)
	} else if c := w.byFlow[f]; c != nil {
		c.calleeEnded = cmp.Or(c.calleeEnded, w.now())
	}
}

// Rebooted says that a node has forgotten its connections.
func (w *Watcher) Rebooted(node string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for f, c := range w.byFlow {
		if f.From == node {
			c.close(request.Abandoned)
		} else if f.To == node && c.connecting == nil {
			c.calleeEnded = cmp.Or(c.calleeEnded, w.now())
		}
	}
}

// deadAfter is how long a caller may take to acknowledge the end of a connection.
const deadAfter = time.Second

// Close reports the requests that are under way. Later segments are ignored.
func (w *Watcher) Close() {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, c := range w.byFlow {
		quiet := c.requests.acked >= c.requests.sent // otherwise the caller's kernel will find out, or has given up in silence
		if quiet && c.calleeEnded != 0 && time.Duration(w.now()-c.calleeEnded) > deadAfter {
			c.close(request.Dead)
		} else {
			c.close(request.Open)
		}
	}
	w.byFlow = nil
	w.stopping.Wait()
}

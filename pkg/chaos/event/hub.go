package event

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"golang.org/x/sys/unix"
)

// Limits bound the memory of a Hub. Each must be positive.
type Limits struct {
	MaxStreams int // streams that are open at the same time
	MaxQueued  int // events that wait for one reader
	MaxKept    int // events kept for readers that reconnect; frequent kinds have a second buffer of this size
}

// Hub numbers events, keeps the last ones and passes them to its subscriptions.
type Hub struct {
	run     string // distinguishes the ids of this hub from those of another run
	limits  Limits
	streams prometheus.Gauge
	losses  prometheus.Counter
	wanted  atomic.Uint32 // bits of the frequent kinds that a subscription asks for

	mu       sync.Mutex // guards the fields below, and the queues of subscriptions; no other lock is taken while it is held
	closed   bool
	seq      uint64
	rare     ring // the latest events of all kinds except Fault and Message
	frequent ring // the latest Fault and Message events; separate, so that they do not push out the rare ones
	subs     map[*Subscription]struct{}
}

// MaxDetailBytes limits the total size of Event.Detail in each of the hub's two history buffers, and in each reader's queue.
const MaxDetailBytes = 4 << 20

// NewHub returns a hub without events. Its series are registered with r.
func NewHub(limits Limits, r prometheus.Registerer) *Hub {
	h := &Hub{
		run: rand.Text()[:8], limits: limits, subs: make(map[*Subscription]struct{}),
		streams: prometheus.NewGauge(prometheus.GaugeOpts{Name: "chaosproxy_event_streams", Help: "Readers of the event stream."}),
		losses:  prometheus.NewCounter(prometheus.CounterOpts{Name: "chaosproxy_events_lost_total", Help: "Events lost because a reader of the event stream was too slow."}),
	}
	h.rare.most, h.frequent.most = limits.MaxKept, limits.MaxKept
	r.MustRegister(h.streams, h.losses)
	return h
}

// bitOf returns the bit in Hub.wanted for a frequent kind (Message or Fault), and 0 for other kinds.
func bitOf(kind string) uint32 {
	switch kind {
	case Message:
		return 1
	case Fault:
		return 2
	}
	return 0
}

// Wants reports whether events of this kind are published now. Message and Fault events need a subscriber. A call costs one atomic load.
func (h *Hub) Wants(kind string) bool {
	bit := bitOf(kind)
	return bit == 0 || h.wanted.Load()&bit != 0
}

// Publish gives e a number and a time and passes it to the subscriptions. detail is encoded as JSON, unless it is nil. Publish never waits
// for a reader, and may be called while any lock is held.
func (h *Hub) Publish(e Event, detail any) {
	if !h.Wants(e.Kind) {
		return
	}
	if detail != nil {
		e.Detail = encodeDetail(detail)
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.closed {
		return
	}
	h.seq++
	e.Seq, e.Time, e.Mono = h.seq, time.Now(), monotonic()
	if bitOf(e.Kind) == 0 {
		h.rare.put(e)
	} else {
		h.frequent.put(e)
	}
	for sub := range h.subs {
		if sub.filter.matches(e) {
			sub.putLocked(e)
		}
	}
}

// encodeDetail returns detail as JSON with "->" unescaped. If detail is too large or cannot be encoded, the result is a JSON string that
// says so.
func encodeDetail(detail any) json.RawMessage {
	var text strings.Builder
	e := json.NewEncoder(&text)
	e.SetEscapeHTML(false)
	instead := ""
	if err := e.Encode(detail); err != nil {
		instead = fmt.Sprintf("detail cannot be shown: %v", err)
	} else if text.Len() > MaxDetailBytes {
		instead = fmt.Sprintf("detail of %d bytes left out, over %d", text.Len(), MaxDetailBytes)
	}
	if instead != "" {
		quoted, _ := json.Marshal(instead) // cannot fail for a string
		return quoted
	}
	return json.RawMessage(strings.TrimSuffix(text.String(), "\n"))
}

// monotonic returns CLOCK_MONOTONIC in ns.
func monotonic() int64 {
	var now unix.Timespec
	_ = unix.ClockGettime(unix.CLOCK_MONOTONIC, &now) // fails only for clocks that do not exist
	return now.Nano()
}

// ID returns the id of the event with this number. It is unique over all runs of the proxy.
func (h *Hub) ID(seq uint64) string { return h.run + "." + strconv.FormatUint(seq, 10) }

// parseID returns the number in an id, and whether the id belongs to this run.
func (h *Hub) parseID(id string) (seq uint64, ours bool, err error) {
	run, number, named := strings.Cut(id, ".")
	if !named {
		run, number = h.run, id
	}
	if seq, err = strconv.ParseUint(number, 10, 64); err != nil {
		return 0, false, fmt.Errorf("event id %q: must be the id of an event, or a number", id)
	}
	return seq, run == h.run, nil
}

var (
	// ErrTooManyStreams is returned by Subscribe when Limits.MaxStreams are open. Close one.
	ErrTooManyStreams = errors.New("too many event streams")
	// ErrClosed ends every subscription when the hub closes.
	ErrClosed = errors.New("the proxy ended its event streams")
	// ErrStreamClosed is returned by Stream.Next after Stream.Close.
	ErrStreamClosed = errors.New("the stream was closed")
)

// Subscribe returns a subscription to the events that f selects, from now on. If f.After is set, the subscription starts after that event
// instead, provided that the hub still has the later events.
func (h *Hub) Subscribe(f Filter) (*Subscription, error) {
	if err := f.Validate(); err != nil {
		return nil, err
	}
	sub := &Subscription{hub: h, filter: f, wake: make(chan struct{}, 1), done: make(chan struct{})}
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.closed {
		return nil, ErrClosed
	}
	if len(h.subs) >= h.limits.MaxStreams {
		return nil, fmt.Errorf("%w: %d are open, close one", ErrTooManyStreams, len(h.subs))
	}
	sub.After = h.ID(h.seq)
	if f.After != "" {
		sub.After = f.After
		if err := sub.resumeLocked(f.After); err != nil {
			return nil, err
		}
	}
	h.subs[sub] = struct{}{}
	h.updateWantedLocked()
	return sub, nil
}

// Stream is Subscribe for a reader in this process. The stream ends when ctx ends, or when the stream or the hub is closed.
func (h *Hub) Stream(ctx context.Context, f Filter) (*Stream, error) {
	sub, err := h.Subscribe(f)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancelCause(ctx)
	context.AfterFunc(ctx, sub.Close)
	next := func() (Event, string, error) {
		e, err := sub.Next(ctx)
		return e, h.ID(e.Seq), err
	}
	return NewStream(next, func() { cancel(ErrStreamClosed); sub.Close() }, f.After), nil
}

// updateWantedLocked updates h.wanted and the gauge of open streams after the subscriptions have changed.
func (h *Hub) updateWantedLocked() {
	var wanted uint32
	for sub := range h.subs {
		for _, kind := range Kinds() {
			if sub.filter.hasKind(kind) {
				wanted |= bitOf(kind)
			}
		}
	}
	h.wanted.Store(wanted)
	h.streams.Set(float64(len(h.subs)))
}

// Close ends every subscription. Readers still get the events that are already queued. Later events are discarded.
func (h *Hub) Close() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.closed = true
	for sub := range h.subs {
		close(sub.done)
	}
	clear(h.subs)
	h.updateWantedLocked()
}

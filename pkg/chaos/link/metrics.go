package link

import (
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"
	"unicode/utf8"

	"github.com/prometheus/client_golang/prometheus"

	"whitewater/pkg/chaos/fault"
	"whitewater/pkg/chaos/match"
	"whitewater/pkg/chaos/toxic"
	"whitewater/pkg/wire"
)

// latencyBuckets returns the histogram buckets for latencies, in seconds.
func latencyBuckets() []float64 {
	return []float64{50e-6, 100e-6, 250e-6, 500e-6, 1e-3, 2.5e-3, 5e-3, 10e-3, 25e-3, 50e-3, 100e-3, 250e-3, 500e-3, 1, 2.5, 5, 10}
}

// The modes of a partition. Like the types of message faults, they are used as label values in the metrics.
const (
	BlackHole = "black_hole"
	Refuse    = "refuse"
)

// FaultTypes returns the values of the metric label "fault": the types of toxics and message faults, and the modes of partitions. "corrupt"
// is both a toxic and a message fault, and appears once.
func FaultTypes() []string {
	types := slices.Concat(toxic.Types(), fault.Types(), []string{BlackHole, Refuse})
	slices.Sort(types)
	return slices.Compact(types)
}

// otherMethod is the label of methods without a series of their own.
const otherMethod = "other"

// vectors holds the counters and histograms of all links. Package chaos collects the metrics that it can read from the current state.
type vectors struct {
	connections, frames, watched, affected, matched, protocolErrors *prometheus.CounterVec
	delay, forward                                                  *prometheus.HistogramVec
}

func newVectors(r prometheus.Registerer) *vectors {
	counter := func(name, help string, labels ...string) *prometheus.CounterVec {
		c := prometheus.NewCounterVec(prometheus.CounterOpts{Name: name, Help: help}, labels)
		r.MustRegister(c)
		return c
	}
	histogram := func(name, help string) *prometheus.HistogramVec {
		h := prometheus.NewHistogramVec(prometheus.HistogramOpts{Name: name, Help: help, Buckets: latencyBuckets()}, []string{"link"})
		r.MustRegister(h)
		return h
	}
	return &vectors{
		connections:    counter("chaosproxy_connections_total", "Connections by result: accepted and not refused, refused at accept (fault, limit or unknown upstream), dial to the upstream failed, reset by the proxy later.", "link", "result"),
		frames:         counter("chaosproxy_frames_total", "Frames fully received from their sender, before any fault.", "link", "kind", "method"),
		watched:        counter("chaosproxy_watch_frames_total", "Frames fully received from their sender, before any fault, that match a watch.", "link", "watch"),
		affected:       counter("chaosproxy_frames_affected_total", "Frames that a message fault or a partition changed, delayed or lost.", "link", "kind", "action"),
		matched:        counter("chaosproxy_faults_matched_total", "Times that a fault of this type took effect. Counts connections for toxics, refusals and black holes on byte links, and frames otherwise.", "link", "fault"),
		protocolErrors: counter("chaosproxy_protocol_errors_total", "Connections of a msgpack-rpc link closed because of a bad frame.", "link"),
		delay:          histogram("chaosproxy_injected_delay_seconds", "Time from receiving a frame to forwarding it, for frames delayed by a message fault."),
		forward:        histogram("chaosproxy_forward_duration_seconds", "Time from receiving a frame until it is fully written, for frames without a fault."),
	}
}

// linkMetrics holds the series of one link. Series for methods and watches are created on demand, all others with the link.
type linkMetrics struct {
	all        *vectors
	name       string
	maxMethods int
	created    time.Time

	received, sent [2]atomic.Uint64 // bytes by direction

	accepted, refused, dialFailed, reset prometheus.Counter
	protocolErrors                       prometheus.Counter
	delay, forward                       prometheus.Observer
	matched                              map[string]prometheus.Counter
	affected                             map[affectedKey]prometheus.Counter

	mu      sync.Mutex // guards the fields below
	removed bool       // a connection that ends late must not create the series again
	methods map[string]bool
	seen    map[string]bool // those of methods that a frame has had
	frames  map[frameKey]prometheus.Counter
	watches map[string]prometheus.Counter
}

type affectedKey struct {
	kind   wire.Kind
	action string
}

type frameKey struct {
	kind   wire.Kind
	method string
}

func (v *vectors) addLink(name string, maxMethods int) *linkMetrics {
	l := &linkMetrics{
		all:            v,
		name:           name,
		maxMethods:     maxMethods,
		accepted:       v.connections.WithLabelValues(name, "accepted"),
		refused:        v.connections.WithLabelValues(name, "refused"),
		dialFailed:     v.connections.WithLabelValues(name, "dial_failed"),
		reset:          v.connections.WithLabelValues(name, "reset"),
		protocolErrors: v.protocolErrors.WithLabelValues(name),
		delay:          v.delay.WithLabelValues(name),
		forward:        v.forward.WithLabelValues(name),
		matched:        make(map[string]prometheus.Counter),
		affected:       make(map[affectedKey]prometheus.Counter),
		methods:        make(map[string]bool),
		seen:           make(map[string]bool),
		created:        time.Now(),
		frames:         make(map[frameKey]prometheus.Counter),
		watches:        make(map[string]prometheus.Counter),
	}
	for _, t := range FaultTypes() {
		l.matched[t] = v.matched.WithLabelValues(name, t)
	}
	for _, kind := range []wire.Kind{wire.Request, wire.Response, wire.Notification} {
		for _, action := range append(fault.Types(), BlackHole) {
			l.affected[affectedKey{kind, action}] = v.affected.WithLabelValues(name, kind.String(), action)
		}
		l.frameCounter(kind, otherMethod)
	}
	return l
}

// remove deletes the link's series one by one: DeletePartialMatch would search the series of all links.
func (l *linkMetrics) remove() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.removed = true
	for _, result := range []string{"accepted", "refused", "dial_failed", "reset"} {
		l.all.connections.DeleteLabelValues(l.name, result)
	}
	for t := range l.matched {
		l.all.matched.DeleteLabelValues(l.name, t)
	}
	for key := range l.affected {
		l.all.affected.DeleteLabelValues(l.name, key.kind.String(), key.action)
	}
	for key := range l.frames {
		l.all.frames.DeleteLabelValues(l.name, key.kind.String(), key.method)
	}
	for watch := range l.watches {
		l.all.watched.DeleteLabelValues(l.name, watch)
	}
	l.all.protocolErrors.DeleteLabelValues(l.name)
	l.all.delay.DeleteLabelValues(l.name)
	l.all.forward.DeleteLabelValues(l.name)
}

// frameCounter returns the counter for frames of this kind and method. Methods over the limit share the counter of otherMethod.
func (l *linkMetrics) frameCounter(kind wire.Kind, method string) prometheus.Counter {
	l.mu.Lock()
	defer l.mu.Unlock()
	if method != otherMethod && !l.methods[method] {
		if len(l.methods) >= l.maxMethods || !utf8.ValidString(method) {
			method = otherMethod
		} else {
			l.methods[method] = true
		}
	}
	key := frameKey{kind, method}
	c, ok := l.frames[key]
	if !ok && l.removed {
		return prometheus.NewCounter(prometheus.CounterOpts{Name: "removed"})
	}
	if !ok {
		c = l.all.frames.WithLabelValues(l.name, kind.String(), method)
		l.frames[key] = c
	}
	return c
}

// markSeen records that a frame has had this method. Call it after frameCounter, which limits the number of methods.
func (l *linkMetrics) markSeen(method string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.methods[method] {
		l.seen[method] = true
	}
}

// SeenMethods returns the sorted methods of the frames that the link has received, and the time at which it began to count them.
func (l *Link) SeenMethods() (methods []string, since time.Time) {
	l.metrics.mu.Lock()
	defer l.metrics.mu.Unlock()
	return slices.Sorted(maps.Keys(l.metrics.seen)), l.metrics.created
}

// ExpectMethod creates the series of a method, so that they exist before its first frame. "" creates none.
func (l *Link) ExpectMethod(method string) {
	if method != "" {
		l.metrics.frameCounter(wire.Request, method)
		l.metrics.frameCounter(wire.Response, method)
	}
}

// Received returns how many bytes the link has read in direction d, over all connections.
func (l *Link) Received(d direction) uint64 { return l.metrics.received[d].Load() }

// Sent returns how many bytes the link has written in direction d, over all connections.
func (l *Link) Sent(d direction) uint64 { return l.metrics.sent[d].Load() }

// Watch counts some of a link's frames as they are received, before any fault. Watches can be compared with ==.
type Watch struct {
	Filter  match.Filter
	Empty   string // a field of the body that must be an empty array or nil; "": none
	counter prometheus.Counter
}

// Watch returns the Watch with this name for the link. The same name always uses the same counter.
func (l *Link) Watch(name string, f match.Filter, empty string) Watch {
	l.metrics.mu.Lock()
	c, ok := l.metrics.watches[name]
	if !ok {
		c = l.metrics.all.watched.WithLabelValues(l.Name, name)
		l.metrics.watches[name] = c
	}
	l.metrics.mu.Unlock()
	if !ok {
		l.ExpectMethod(f.Method)
	}
	return Watch{f, empty, c}
}

// Unwatch removes the series of a watch.
func (l *Link) Unwatch(name string) {
	l.metrics.mu.Lock()
	defer l.metrics.mu.Unlock()
	delete(l.metrics.watches, name)
	l.metrics.all.watched.DeleteLabelValues(l.Name, name)
}

func (w Watch) matches(f wire.Frame, method string) bool {
	if !w.Filter.Match(f, method) {
		return false
	}
	if w.Empty == "" {
		return true
	}
	value, ok := wire.Field(f.Body, w.Empty)
	if !ok {
		return false
	}
	n, ok := wire.ArrayLen(value)
	return ok && n == 0
}

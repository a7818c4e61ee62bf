package kv

import (
	"net/http"
	"strconv"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"whitewater/pkg/raft"
)

// ops and codes are all values of the labels, so that every series exists from the first scrape.
var (
	ops   = []string{"get", "list", "put", "cas", "append", "delete", "session_create", "session_delete"}
	codes = []int{200, 201, 307, 400, 404, 409, 410, 412, 413, 422, 503, 504, 507}
)

type metrics struct {
	requests   *prometheus.CounterVec
	duration   *prometheus.HistogramVec
	duplicates prometheus.Counter
	byOp       map[string]opSeries
}

// opSeries caches the series that most requests of one operation update. A lookup by labels would cost more than the update itself.
type opSeries struct {
	ok       prometheus.Counter
	duration prometheus.Observer
}

func newMetrics(registry prometheus.Registerer, machine *Machine, now func() time.Time) (*metrics, error) {
	m := &metrics{
		byOp: map[string]opSeries{},
		requests: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "kv_requests_total",
			Help: "Client requests answered, by operation and HTTP status code.",
		}, []string{"op", "code"}),
		duration: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name:                           "kv_request_duration_seconds",
			Help:                           "Time from reading a request's headers to writing its response, in seconds, by operation.",
			Buckets:                        raft.LatencyBuckets(),
			NativeHistogramBucketFactor:    1.1,
			NativeHistogramMaxBucketNumber: 100,
		}, []string{"op"}),
		duplicates: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "kv_duplicate_requests_total",
			Help: "Repeated writes that got their first response again from the session table, without a second effect.",
		}),
	}
	for _, op := range ops {
		m.byOp[op] = opSeries{m.requests.WithLabelValues(op, "200"), m.duration.WithLabelValues(op)}
		for _, code := range codes {
			m.requests.WithLabelValues(op, strconv.Itoa(code))
		}
	}
	for _, c := range []prometheus.Collector{m.requests, m.duration, m.duplicates, newStateCollector(machine, now)} {
		if err := registry.Register(c); err != nil {
			return nil, err
		}
	}
	return m, nil
}

func (m *metrics) observe(op string, code int, took time.Duration) {
	series := m.byOp[op]
	series.duration.Observe(took.Seconds())
	if code == http.StatusOK {
		series.ok.Inc()
		return
	}
	m.requests.WithLabelValues(op, strconv.Itoa(code)).Inc()
}

// stateCollector exports the sizes of the state machine, all read at the same moment.
type stateCollector struct {
	machine                               *Machine
	now                                   func() time.Time // reads the wall clock
	keys, bytes, sessions, expired, clock *prometheus.Desc
}

func newStateCollector(machine *Machine, now func() time.Time) *stateCollector {
	return &stateCollector{
		machine:  machine,
		now:      now,
		keys:     prometheus.NewDesc("kv_keys", "Keys in the applied state.", nil, nil),
		bytes:    prometheus.NewDesc("kv_state_bytes", "Bytes of keys and values in the applied state.", nil, nil),
		sessions: prometheus.NewDesc("kv_sessions", "Live client sessions in the applied state.", nil, nil),
		expired:  prometheus.NewDesc("kv_sessions_expired_total", "Sessions that expired while this process applied the log.", nil, nil),
		clock:    prometheus.NewDesc("kv_clock_difference_seconds", "How far this node's wall clock is ahead of the log's time; 0 before the first write.", nil, nil),
	}
}

// Describe implements prometheus.Collector.
func (c *stateCollector) Describe(out chan<- *prometheus.Desc) {
	for _, d := range []*prometheus.Desc{c.keys, c.bytes, c.sessions, c.expired, c.clock} {
		out <- d
	}
}

// Collect implements prometheus.Collector.
func (c *stateCollector) Collect(out chan<- prometheus.Metric) {
	s := c.machine.stats()
	out <- prometheus.MustNewConstMetric(c.keys, prometheus.GaugeValue, float64(s.keys))
	out <- prometheus.MustNewConstMetric(c.bytes, prometheus.GaugeValue, float64(s.bytes))
	out <- prometheus.MustNewConstMetric(c.sessions, prometheus.GaugeValue, float64(s.sessions))
	out <- prometheus.MustNewConstMetric(c.expired, prometheus.CounterValue, float64(s.sessionsExpired))
	out <- prometheus.MustNewConstMetric(c.clock, prometheus.GaugeValue, c.machine.clock.difference(c.now()).Seconds())
}

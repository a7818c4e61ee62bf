package up

import (
	"context"
	"errors"
	"net"
	"net/http"
	"os"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"whitewater/internal/cluster"
	"whitewater/internal/cluster/proxy"
	"whitewater/pkg/harness/load"
)

// metrics are the Prometheus metrics of "harness up". docs/reference/console.md lists them.
type metrics struct {
	registry   *prometheus.Registry
	mux        *http.ServeMux // serves the metrics and the console
	operations *prometheus.CounterVec
	duration   *prometheus.HistogramVec
	nodeUp     *prometheus.Desc
	fault      *prometheus.Desc

	mu      sync.Mutex // guards cluster, network
	cluster *cluster.Cluster
	network proxy.Control
}

// askTime is how long a scrape waits for the proxy.
const askTime = 500 * time.Millisecond

// durationBuckets are in seconds, from a local read to the longest deadline.
func durationBuckets() []float64 {
	return []float64{.00005, .0001, .00025, .0005, .001, .0025, .005, .01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10}
}

func newMetrics() *metrics {
	m := &metrics{
		registry: prometheus.NewRegistry(), mux: http.NewServeMux(),
		operations: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "harness_operations_total", Help: "Operations of the load that have ended.",
		}, []string{"op", "outcome"}),
		duration: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name: "harness_operation_duration_seconds", Help: "Time from the first attempt of an operation to its response, or until its client gave up.",
			Buckets: durationBuckets(),
		}, []string{"op", "outcome"}),
		nodeUp: prometheus.NewDesc("harness_node_up", "Whether the node's process runs.", []string{"node"}, nil),
		fault:  prometheus.NewDesc("harness_fault_active", "Whether the proxy has an active fault of this type, whoever added it.", []string{"fault"}, nil),
	}
	for _, kind := range load.Kinds() { // so that every series exists from the first scrape
		for _, outcome := range []load.Outcome{load.OK, load.Failed, load.Unknown} {
			m.operations.WithLabelValues(string(kind), outcomeLabel(outcome))
			m.duration.WithLabelValues(string(kind), outcomeLabel(outcome))
		}
	}
	m.registry.MustRegister(m, m.operations, m.duration, collectors.NewGoCollector(),
		collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))
	m.mux.Handle("GET /metrics", promhttp.HandlerFor(m.registry, promhttp.HandlerOpts{ErrorHandling: promhttp.ContinueOnError}))
	return m
}

// outcomeLabel is the value of the label "outcome".
func outcomeLabel(o load.Outcome) string {
	if o == load.Failed {
		return "fail"
	}
	return string(o)
}

// done counts one operation.
func (m *metrics) done(op load.Operation) {
	m.operations.WithLabelValues(string(op.Kind), outcomeLabel(op.Outcome)).Inc()
	m.duration.WithLabelValues(string(op.Kind), outcomeLabel(op.Outcome)).Observe(float64(op.Ended()-op.Call) / 1e9)
}

// watch makes later scrapes report the state of c's nodes and the active faults of n.
func (m *metrics) watch(c *cluster.Cluster, n proxy.Control) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.cluster, m.network = c, n
}

// Describe implements [prometheus.Collector].
func (m *metrics) Describe(out chan<- *prometheus.Desc) {
	out <- m.nodeUp
	out <- m.fault
}

// Collect implements [prometheus.Collector]. It reads the state at each scrape.
func (m *metrics) Collect(out chan<- prometheus.Metric) {
	m.mu.Lock()
	c, n := m.cluster, m.network
	m.mu.Unlock()
	if c == nil {
		return
	}
	for _, e := range present(c) {
		out <- prometheus.MustNewConstMetric(m.nodeUp, prometheus.GaugeValue, number(e.State != cluster.Down), e.ID)
	}
	if n.Client == nil { // machines have no proxy
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), askTime)
	defer cancel()
	faults, err := n.ActiveFaults(ctx)
	if err != nil {
		out <- prometheus.NewInvalidMetric(m.fault, err)
		return
	}
	for fault, active := range faults {
		out <- prometheus.MustNewConstMetric(m.fault, prometheus.GaugeValue, number(active), fault)
	}
}

func number(b bool) float64 {
	if b {
		return 1
	}
	return 0
}

// serve serves the metrics until stop is called.
func (m *metrics) serve(socket *os.File) (stop func() error, err error) {
	listener, err := net.FileListener(socket)
	if err != nil {
		return nil, err
	}
	server := &http.Server{Handler: m.mux, ReadHeaderTimeout: 5 * time.Second}
	served := make(chan error, 1)
	go func() { served <- server.Serve(listener) }()
	return func() error {
		err := server.Close()
		if serveErr := <-served; !errors.Is(serveErr, http.ErrServerClosed) {
			err = errors.Join(err, serveErr)
		}
		return err
	}, nil
}

package chaos

import (
	"github.com/prometheus/client_golang/prometheus"

	"whitewater/pkg/chaos/link"
)

// serverMetrics are the series that belong to no link.
type serverMetrics struct {
	apiRequests                  *prometheus.CounterVec
	triggerMatches, triggerFired *prometheus.CounterVec
	unknownCallers               *prometheus.CounterVec
}

func newServerMetrics(r prometheus.Registerer) serverMetrics {
	counter := func(name, help, label string) *prometheus.CounterVec {
		c := prometheus.NewCounterVec(prometheus.CounterOpts{Name: name, Help: help}, []string{label})
		r.MustRegister(c)
		return c
	}
	m := serverMetrics{
		apiRequests:    counter("chaosproxy_api_requests_total", "Requests to the control API by class of status code.", "code"),
		triggerMatches: counter("chaosproxy_trigger_matches_total", "Messages that matched a trigger: received ones or, with phase after, delivered ones.", "trigger"),
		triggerFired:   counter("chaosproxy_trigger_fired_total", "Firings of a trigger, also those whose changes were rejected.", "trigger"),
		unknownCallers: counter("chaosproxy_unknown_callers_total", "Connections to a shared address from a process that is not the source of any link there.", "result"),
	}
	for _, class := range []string{"2xx", "4xx", "5xx"} {
		m.apiRequests.WithLabelValues(class)
	}
	for _, result := range []string{"forwarded", "refused"} {
		m.unknownCallers.WithLabelValues(result)
	}
	return m
}

// stateCollector collects the series that can be read from the state at any time.
type stateCollector struct {
	server *Server

	info, enabled, connections, active *prometheus.Desc
	received, sent                     *prometheus.Desc
	toxiReceived, toxiSent             *prometheus.Desc // nil unless Options.ProxyMetrics is set
}

func newStateCollector(s *Server) *stateCollector {
	desc := func(name, help string, labels ...string) *prometheus.Desc {
		return prometheus.NewDesc(name, help, labels, nil)
	}
	c := &stateCollector{
		server:      s,
		info:        desc("chaosproxy_link_info", "The nodes whose calls a link carries; constant 1.", "link", "source", "target"),
		enabled:     desc("chaosproxy_link_enabled", "1 while the link listens.", "link"),
		connections: desc("chaosproxy_connections", "Connections open now.", "link"),
		active:      desc("chaosproxy_faults_active", "Active faults of this type on the link.", "link", "fault"),
		received:    desc("chaosproxy_received_bytes_total", "Bytes read from a direction's sender.", "link", "direction"),
		sent:        desc("chaosproxy_sent_bytes_total", "Bytes written to a direction's receiver.", "link", "direction"),
	}
	if s.opts.ProxyMetrics {
		labels := []string{"direction", "listener", "proxy", "upstream"}
		c.toxiReceived = desc("toxiproxy_proxy_received_bytes_total", "Bytes read from a direction's sender, under Toxiproxy's name.", labels...)
		c.toxiSent = desc("toxiproxy_proxy_sent_bytes_total", "Bytes written to a direction's receiver, under Toxiproxy's name.", labels...)
	}
	return c
}

// Describe implements prometheus.Collector.
func (c *stateCollector) Describe(ch chan<- *prometheus.Desc) {
	for _, d := range []*prometheus.Desc{c.info, c.enabled, c.connections, c.active, c.received, c.sent, c.toxiReceived, c.toxiSent} {
		if d != nil {
			ch <- d
		}
	}
}

// Collect implements prometheus.Collector.
func (c *stateCollector) Collect(ch chan<- prometheus.Metric) {
	for _, m := range c.collect() {
		ch <- m
	}
}

func (c *stateCollector) collect() (metrics []prometheus.Metric) {
	c.server.mu.Lock()
	defer c.server.mu.Unlock()
	for _, l := range c.server.state.links {
		metrics = c.appendLink(metrics, l)
	}
	return metrics
}

func (c *stateCollector) appendLink(metrics []prometheus.Metric, l *managedLink) []prometheus.Metric {
	gauge := func(d *prometheus.Desc, v float64, labels ...string) {
		metrics = append(metrics, prometheus.MustNewConstMetric(d, prometheus.GaugeValue, v, labels...))
	}
	counter := func(d *prometheus.Desc, v uint64, labels ...string) {
		if d != nil {
			metrics = append(metrics, prometheus.MustNewConstMetric(d, prometheus.CounterValue, float64(v), labels...))
		}
	}
	gauge(c.info, 1, l.Name, l.Source, l.Target)
	enabled := 0.0
	if l.enabled {
		enabled = 1
	}
	gauge(c.enabled, enabled, l.Name)
	gauge(c.connections, float64(l.Open()), l.Name)
	active := c.server.state.faultsOf(l)
	for _, t := range link.FaultTypes() {
		gauge(c.active, float64(active[t]), l.Name, t)
	}
	for _, d := range directions() {
		counter(c.received, l.Received(d), l.Name, d.String())
		counter(c.sent, l.Sent(d), l.Name, d.String())
		counter(c.toxiReceived, l.Received(d), d.String(), l.listen, l.Name, l.upstream)
		counter(c.toxiSent, l.Sent(d), d.String(), l.listen, l.Name, l.upstream)
	}
	return metrics
}

// faultsOf counts the toxics, message faults and partitions that affect l, by type.
func (s *state) faultsOf(l *managedLink) map[string]int {
	active := make(map[string]int)
	for _, t := range l.toxics {
		active[t.Type]++
	}
	for _, f := range l.faults {
		active[f.Type]++
	}
	for _, p := range s.partitions {
		if p.Cut(l.Source, l.Target) != (link.Cut{}) {
			active[p.Mode]++
		}
	}
	return active
}

package witness

import (
	"github.com/prometheus/client_golang/prometheus"
)

// Collector returns the series of the witness.
func (w *Witness) Collector() prometheus.Collector {
	desc := func(name, help string, labels ...string) *prometheus.Desc {
		return prometheus.NewDesc("chaosproxy_witness_"+name, help, labels, nil)
	}
	return &collector{
		w:          w,
		frames:     desc("frames_total", "Messages of Raft that were judged, as received from their sender.", "link", "kind", "method"),
		ignored:    desc("ignored_total", "Messages of the service Raft that were not judged.", "reason"),
		violations: desc("violations_total", "Messages that broke a rule.", "rule"),
		heartbeats: desc("heartbeats_total", "Heartbeats (AppendEntries without entries) received from their sender.", "link"),
		windows:    desc("heartbeat_windows_total", "One-second windows that end with a heartbeat. A window is excluded if the proxy was suspended or did not read.", "link", "result"),
		most:       desc("heartbeats_per_second_max", "Most heartbeats in any judged one-second window, capped at 11.", "link"),
		compared:   desc("entries_compared_total", "Log entries compared with an earlier message that had the same index and term."),
		skipped:    desc("not_compared_total", "Messages or entries that could not be compared, because the witness no longer knew the earlier ones.", "what"),
	}
}

// collector reads the counts at scrape time.
type collector struct {
	w *Witness

	frames, ignored, violations, heartbeats, windows, most, compared, skipped *prometheus.Desc
}

// Describe implements prometheus.Collector.
func (c *collector) Describe(ch chan<- *prometheus.Desc) {
	for _, d := range []*prometheus.Desc{c.frames, c.ignored, c.violations, c.heartbeats, c.windows, c.most, c.compared, c.skipped} {
		ch <- d
	}
}

// Collect implements prometheus.Collector.
func (c *collector) Collect(ch chan<- prometheus.Metric) {
	r := c.w.counted()
	count := func(d *prometheus.Desc, n uint64, labels ...string) {
		ch <- prometheus.MustNewConstMetric(d, prometheus.CounterValue, float64(n), labels...)
	}
	for reason, n := range r.Ignored {
		count(c.ignored, n, reason)
	}
	for rule, n := range r.Violations {
		count(c.violations, n, rule)
	}
	for link, l := range r.Links {
		for method, n := range l.Requests {
			count(c.frames, n, link, "request", method)
		}
		for method, n := range l.Replies {
			count(c.frames, n, link, "response", method)
		}
		count(c.heartbeats, l.Heartbeats, link)
		count(c.windows, l.Judged, link, "judged")
		count(c.windows, l.Excluded, link, "excluded")
		ch <- prometheus.MustNewConstMetric(c.most, prometheus.GaugeValue, float64(l.Most), link)
	}
	count(c.compared, r.Compared)
	for what, n := range r.NotCompared {
		count(c.skipped, n, what)
	}
}

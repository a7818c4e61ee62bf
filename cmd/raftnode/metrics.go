package main

import (
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"

	"whitewater/internal/base/version"
)

// newRegistry returns a registry with metrics of the process, the Go runtime and the build.
func newRegistry() *prometheus.Registry {
	registry := prometheus.NewRegistry()
	build := version.Read()
	info := prometheus.NewGauge(prometheus.GaugeOpts{
		Name:        "raftnode_build_info",
		Help:        "Always 1; the labels have the version of the program and the revision of its source.",
		ConstLabels: prometheus.Labels{"version": build.Version, "revision": build.Revision},
	})
	info.Set(1)
	registry.MustRegister(
		info,
		collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}),
		collectors.NewGoCollector(),
	)
	return registry
}

// newExpiryMetric returns a metric for alerts before the node's certificate expires.
func newExpiryMetric(n *node) prometheus.Collector {
	return prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "raftnode_tls_expiry_timestamp_seconds",
		Help: "When this node's TLS certificate expires, in seconds since 1970; 0 without TLS.",
	}, func() float64 {
		if n.identity == nil {
			return 0
		}
		return float64(n.identity.Expires().Unix())
	})
}

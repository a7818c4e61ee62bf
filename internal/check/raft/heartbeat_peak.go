package raft

import (
	"strings"

	"whitewater/internal/evidence/observe"
)

// heartbeatsMax is the metric with the most heartbeats that a process has sent within one second, with the label peer.
const heartbeatsMax = "raft_heartbeats_per_second_max"

// HeartbeatPeak returns the most heartbeats that any node has sent to one peer within one second, by the nodes' own metric.
// It returns 0 if no sample shows any.
func HeartbeatPeak(byNode map[string][]observe.Sample) int {
	peak := 0
	for _, samples := range byNode {
		for _, s := range samples {
			peak = max(peak, peakOf(s))
		}
	}
	return peak
}

func peakOf(s observe.Sample) int {
	peak := 0.0
	for key, value := range s.Series {
		if value > peak && strings.HasPrefix(key, heartbeatsMax+"{") {
			peak = value
		}
	}
	return int(peak)
}

// HeartbeatsBetween returns the heartbeats between two samples of one process, by the counter of each peer that got any, and the peak of
// that process so far.
func HeartbeatsBetween(first, last observe.Sample) (sent map[string]float64, peak int) {
	sent = map[string]float64{}
	for _, key := range heartbeatCounters([]observe.Sample{last}) {
		if n := last.Series[key] - first.Series[key]; n > 0 {
			sent[key] = n
		}
	}
	return sent, peakOf(last)
}

// AtProcessStart returns the sample that a process would have given when it started: all its counters were 0.
func AtProcessStart(s observe.Sample) observe.Sample {
	return observe.Sample{Node: s.Node, Start: s.Start, Mono: s.End() - int64(s.Series[monotonicSeconds]*1e9)}
}

// peakAboveLimit reports whether a process has counted too many heartbeats to a peer within one second. It returns the highest count,
// and the time of the first sample above the limit.
func peakAboveLimit(samples []observe.Sample, key string) (peak float64, mono int64, found bool) {
	for _, s := range samples {
		peak = max(peak, s.Series[key])
		if peak > HeartbeatLimit && !found {
			mono = s.Mono
			found = true
		}
	}
	return peak, mono, found
}

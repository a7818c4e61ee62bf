package raft

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/check/rate"
	"whitewater/internal/evidence/observe"
)

// HeartbeatLimit is the most heartbeats that a node may send to one peer in any second.
const HeartbeatLimit = 10

// heartbeatsSent is the metric that counts a node's heartbeats, with the label peer.
const heartbeatsSent = "raft_heartbeats_sent_total"

// heartbeatRate: no node sends a peer more than ten heartbeats in any second. AppendEntries with entries are not heartbeats.
//
// A node notes the time of each heartbeat, and reports its busiest second. That figure does not depend on when it is scraped.
//
// The counter is judged too, in case the figure is missing or wrong. Between two samples of one process that are d seconds apart, it may
// grow by at most 10 × ceil(d). A process starts with 0 heartbeats at 0 s.
//
// The check needs only samples. For a system without these metrics, the proxy counts (heartbeatsOnWire). It also does for a
// Raft that is wrapped in a node, as that of a lab is. The wrapper sees a heartbeat only when its goroutine runs, so a busy machine can
// move an eleventh one into a second. Without a proxy, as in harness observe, its counter gets the same allowance as the proxy's.
func heartbeatRate(_ context.Context, r *check.Result) string {
	peak := HeartbeatPeak(r.Run.Samples)
	hasEventLog := r.Run.Missing&check.EventLog == 0
	isWrapped := r.Run.Missing&check.Leaders == 0 && len(r.Run.Proxy) > 0
	if !hasEventLog && (peak == 0 || isWrapped) {
		return heartbeatsOnWire(r, peak)
	}
	fastest, hasFailed := 0.0, false
	for _, node := range r.Run.Nodes {
		counters := 0
		noteSamples(r, node, r.Run.Samples[node])
		for _, samples := range samplesByProcess(r.Run.Samples[node]) {
			for _, key := range heartbeatCounters(samples) {
				counters++
				fastest = max(fastest, rate.PerSecond(readingsOf(samples, key)))
				if judgeHeartbeats(r, node, samples, key) {
					hasFailed = true
				}
			}
		}
		if counters == 0 && hasPeers(r.Run, node) {
			r.NotObserved("%s of %s", heartbeatsSent, node)
		}
		r.Judged += counters
	}
	if peak > HeartbeatLimit && !hasFailed {
		remarkOnPeak(r, peak)
		measureMeanRate(r, fastest)
		return "no node sent a peer more than ten heartbeats a second, on " + plural.Count(r.Judged, "link")
	}
	if peak == 0 {
		measureMeanRate(r, fastest)
		return fmt.Sprintf("no pair of samples of %s shows more than ten heartbeats in a second", plural.Count(r.Judged, "counter"))
	}
	measurePeak(r, peak)
	return fmt.Sprintf("no node sent a peer more than %s in any second (limit %d)", plural.Count(peak, "heartbeat"), HeartbeatLimit)
}

// judgeHeartbeats judges what one process has sent to one peer. key is that of the counter.
func judgeHeartbeats(r *check.Result, node string, samples []observe.Sample, key string) (hasFailed bool) {
	peer, _ := observe.Label(key, "peer")
	peakKey := heartbeatsMax + strings.TrimPrefix(key, heartbeatsSent)
	late := time.Duration(0)
	if r.Run.OnlyMetrics && !seesLog(samples) {
		late = bunching
	} else if peak, mono, found := peakAboveLimit(samples, peakKey); found {
		r.Fail(mono, node, "%s sent %.0f heartbeats to %s within one second, but at most ten are allowed", node, peak, peer)
		return true
	}
	a, b, found := aboveLimit(samples, key, late)
	if found {
		r.Fail(b.Mono, node, "%s sent %.0f heartbeats to %s within %.3f s, but at most ten in any second are allowed (%s rose from %.0f at %.3f s to %.0f at %.3f s of its process)",
			node, b.Value-a.Value, peer, b.Seconds-a.Seconds, key, a.Value, a.Seconds, b.Value, b.Seconds)
	}
	return found
}

// seesLog reports whether a process knows its log. A node that wraps a lab's Raft does not.
func seesLog(samples []observe.Sample) bool {
	return slices.ContainsFunc(samples, func(s observe.Sample) bool {
		_, has := s.Series["raft_last_log_index"]
		return has
	})
}

func remarkOnPeak(r *check.Result, peak int) {
	r.Remark("a node sent %d heartbeats to a peer in its busiest second, but kept the limit of ten a second over longer times", peak)
}

func measurePeak(r *check.Result, peak int) {
	r.Measure("at most %s a second (limit %d)", plural.Count(peak, "heartbeat"), HeartbeatLimit)
}

// measureMeanRate reports the mean rate on the link with the most heartbeats, unless the run was too short to measure one.
func measureMeanRate(r *check.Result, perSecond float64) {
	if perSecond > 0 {
		r.Measure("%.1f heartbeats a second on average (limit %d)", perSecond, HeartbeatLimit)
	}
}

// noteSamples records when the counters were read. Unlike events, they show nothing after the last sample.
func noteSamples(r *check.Result, node string, samples []observe.Sample) {
	for _, s := range samples {
		if s.Err == "" {
			r.Observed.Add(node, s.Mono)
		}
	}
}

// hasPeers reports whether a node had peers to send heartbeats to. A node that waits to be added reports no members.
func hasPeers(r *check.Run, node string) bool {
	reported := false
	for e := range r.EventsOf(node).Rare() {
		if e.Event == observe.EventConfiguration {
			reported = true
			if slices.ContainsFunc(e.Members, func(m observe.Member) bool { return m.ID != node }) {
				return true
			}
		}
	}
	return !reported
}

// heartbeatCounters returns the keys of the counters that any of the samples has.
func heartbeatCounters(samples []observe.Sample) []string {
	seen := map[string]bool{}
	for _, s := range samples {
		for key := range s.Series {
			if strings.HasPrefix(key, heartbeatsSent+"{") {
				seen[key] = true
			}
		}
	}
	return sortedKeys(seen)
}

// aboveLimit finds the first two readings between which the counter grew by more than the limit. The parameter "late" is the longest delay
// between sending a heartbeat and counting it.
func aboveLimit(samples []observe.Sample, key string, late time.Duration) (a, b rate.Reading, found bool) {
	return rate.Limit{Rise: HeartbeatLimit, Per: time.Second, Late: late}.Exceeded(readingsOf(samples, key))
}

// readingsOf returns the values of a counter in order. If the process reports its own clock, the first reading is 0 at 0 s.
// Otherwise the time of the scrape is used, with its duration as slack.
func readingsOf(samples []observe.Sample, key string) []rate.Reading {
	var readings []rate.Reading
	for _, s := range samples {
		value, has := s.Series[key]
		if !has {
			continue
		}
		r := rate.Reading{Value: value, Mono: s.Mono}
		if seconds, own := s.Series[monotonicSeconds]; own {
			r.Seconds = seconds
			if len(readings) == 0 {
				readings = append(readings, rate.Reading{})
			}
		} else {
			r.Seconds, r.Slack = float64(s.Mono)/1e9, s.ScrapeDuration.Seconds()
		}
		readings = append(readings, r)
	}
	return readings
}

// watchedFrames is the proxy's count of the frames that match a watch. The watch for heartbeats is named "heartbeat".
const watchedFrames = "chaosproxy_watch_frames_total"

// bunching is how late the proxy may count a heartbeat. On a busy machine, the proxy may not read a connection for a while,
// and then receives several heartbeats at once.
const bunching = time.Second

// heartbeatsOnWire judges the proxy's counts of heartbeats. "peak" is the nodes' own count for the busiest second; 0: not known.
func heartbeatsOnWire(r *check.Result, peak int) string {
	links := map[string]bool{}
	noteSamples(r, "", r.Run.Proxy)
	for _, s := range r.Run.Proxy {
		for key := range s.Series {
			if watch, _ := observe.Label(key, "watch"); strings.HasPrefix(key, watchedFrames+"{") && watch == "heartbeat" {
				links[key] = true
			}
		}
	}
	fastest, hasFailed := 0.0, false
	for _, key := range sortedKeys(links) {
		r.Judged++
		fastest = max(fastest, rate.PerSecond(readingsOf(r.Run.Proxy, key)))
		if a, b, found := aboveLimit(r.Run.Proxy, key, bunching); found {
			hasFailed = true
			link, _ := observe.Label(key, "link")
			node, peer, _ := strings.Cut(link, "->")
			r.Fail(b.Mono, node, "%s sent %.0f heartbeats to %s within %.1f s, but at most ten a second are allowed", node, b.Value-a.Value, peer, b.Seconds-a.Seconds)
		}
	}
	if peak > HeartbeatLimit && !hasFailed {
		remarkOnPeak(r, peak)
	}
	if 0 < peak && peak <= HeartbeatLimit {
		measurePeak(r, peak)
	} else {
		measureMeanRate(r, fastest)
	}
	return "no node sent a peer more than ten heartbeats a second, on " + plural.Count(r.Judged, "link")
}

package raft

import (
	"context"
	"math"
	"slices"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
)

// heartbeatAgreement: three independent counts of heartbeats agree. They come from the sending node, from the proxy's watch (a counter of
// matching frames), and from the proxy's witness (docs/proxy/message-faults.md).
//
// A node counts a heartbeat after writing its last byte. The proxy counts it after receiving that byte. So the proxy may be ahead
// by one for each process of the node, plus the heartbeats sent after that process's last scrape. The node may be ahead by three, plus
// two for each connection that ended with heartbeats in flight.
func heartbeatAgreement(_ context.Context, r *check.Result) string {
	proxy, scraped := lastGood(r.Run.Proxy)
	if !scraped {
		r.NotObserved("samples of the proxy")
		return ""
	}
	for _, node := range r.Run.Nodes {
		for _, peer := range r.Run.Nodes {
			if peer != node {
				compareHeartbeats(r, node, peer, proxy)
			}
		}
	}
	return "nodes and proxy agree on " + plural.Count(r.Judged, "heartbeat")
}

// compareHeartbeats judges the counts of one link.
func compareHeartbeats(r *check.Result, node, peer string, proxy observe.Sample) {
	link := node + "->" + peer
	received, watched := proxy.Series[observe.Key("chaosproxy_watch_frames_total", "link", link, "watch", "heartbeat")]
	if watched {
		r.Judged += int(received)
		compareCounts(r, node, peer, "the proxy", received, proxy, proxy.Mono)
	} else {
		r.NotObserved("the proxy's count of heartbeats from %s to %s", node, peer)
	}
	if r.Run.Witness != nil {
		compareCounts(r, node, peer, "the proxy's witness", float64(r.Run.Witness.Links[link].Heartbeats), proxy, r.Run.Witness.Mono)
	}
}

// compareCounts compares the node's count with "received", which the proxy or its witness had counted at time mono.
func compareCounts(r *check.Result, node, peer, counter string, received float64, proxy observe.Sample, mono int64) {
	sent, known := countSent(r.Run, node, peer, mono, max(mono, proxy.End()))
	if !known && received > 0 {
		r.NotObserved("%s of %s for %s", heartbeatsSent, node, peer)
		return
	}
	if more := received - sent.counted; more > sent.uncounted {
		r.Fail(mono, node, "%s counted %.0f %s to %s, but %s received %.0f: that is %.0f more, and only %.0f can have been sent after the last scrape of a process",
			node, sent.counted, plural.Noun(int64(sent.counted), "heartbeat"), peer, counter, received, more, sent.uncounted)
	}
	ended := connectionsEnded(proxy, node+"->"+peer)
	allowed := 3 + 2*ended + sent.later
	if fewer := sent.counted - received; fewer > allowed {
		r.Fail(mono, node, "%s counted %.0f heartbeats to %s, but %s received %.0f: that is %.0f fewer, and only %.0f can have been lost in %s or counted later",
			node, sent.counted, peer, counter, received, fewer, allowed, plural.Count(int64(ended), "ended connection"))
	}
}

// sentHeartbeats is what is known of the heartbeats from a node to a peer.
type sentHeartbeats struct {
	counted   float64 // heartbeats that the node counted, over all its processes
	uncounted float64 // upper bound of those that were sent but are in no sample
	later     float64 // upper bound of those that were counted after the proxy was scraped
}

// countSent adds up the counts of a node's processes. The scrape of the proxy began at time "asked" and ended at time "answered".
func countSent(r *check.Run, node, peer string, asked, answered int64) (sent sentHeartbeats, known bool) {
	key := observe.Key(heartbeatsSent, "peer", peer)
	processes := samplesByProcess(r.Samples[node])
	for i, samples := range processes {
		counted, uncounted, has := countOf(r, samples, key)
		known = known || has
		end := answered
		if i+1 < len(processes) {
			end = min(end, processes[i+1][0].Mono)
		}
		last := samples[len(samples)-1]
		sent.counted += counted
		sent.uncounted += uncounted + 1 + heartbeatsIn(r, processEnd(r, node, last.Mono, end)-last.Mono)
		sent.later += heartbeatsIn(r, last.End()-asked)
	}
	for _, lifetime := range unscrapedProcesses(r, node) {
		sent.uncounted += 1 + heartbeatsIn(r, lifetime)
	}
	return sent, known
}

// countOf returns the total of a heartbeat counter over the samples of one process. The counter disappears when its peer is removed, and
// restarts at 0 when the peer is added again. uncounted is an upper bound of the heartbeats sent between the last sample and each
// removal.
func countOf(r *check.Run, samples []observe.Sample, key string) (counted, uncounted float64, has bool) {
	before, present := 0.0, false
	var at int64
	for _, s := range samples {
		value, ok := s.Series[key]
		if present && (!ok || value < before) {
			counted += before
			uncounted += 1 + heartbeatsIn(r, s.End()-at)
			before = 0
		}
		if present = ok; ok {
			has, before, at = true, value, s.Mono
		}
	}
	return counted + before, uncounted, has
}

// heartbeatsIn returns the maximum number of heartbeats that a node sends to a peer in ns nanoseconds.
func heartbeatsIn(r *check.Run, ns int64) float64 {
	if ns <= 0 {
		return 0
	}
	interval := float64(r.HeartbeatInterval)
	if interval <= 0 {
		interval = 1e9 / HeartbeatLimit
	}
	return math.Ceil(float64(ns) / interval)
}

// killTime is how long after the beginning of a kill fault the process may still run, in nanoseconds.
const killTime = int64(time.Second)

// processEnd returns the latest possible end of the process that was running at time "since". The result is the earliest of
// three times: killTime after the next kill, the node's next start, and limit.
func processEnd(r *check.Run, node string, since, limit int64) int64 {
	for e := range r.EventsOf(node).Rare() {
		if e.Event == observe.EventStart && e.Mono > since {
			limit = min(limit, e.Mono)
		}
	}
	return firstKill(r, node, since, limit-killTime) + killTime
}

// unscrapedProcesses returns the lifetimes, in nanoseconds, of the processes that no sample shows.
func unscrapedProcesses(r *check.Run, node string) []int64 {
	var lifetimes []int64
	for _, p := range processes(r, node) {
		from := p.first().Mono
		to := processEnd(r, node, from, r.End)
		scraped := slices.ContainsFunc(r.Samples[node], func(s observe.Sample) bool {
			return s.Err == "" && s.End() >= from && s.Mono <= to
		})
		if !scraped {
			lifetimes = append(lifetimes, to-from)
		}
	}
	return lifetimes
}

// connectionsEnded counts the connections of a link that have ended. It includes refused ones: the caller was connected and
// may have written before it noticed.
func connectionsEnded(proxy observe.Sample, link string) float64 {
	ended := -proxy.Series[observe.Key("chaosproxy_connections", "link", link)]
	for _, result := range []string{"accepted", "refused", "dial_failed"} {
		ended += proxy.Series[observe.Key("chaosproxy_connections_total", "link", link, "result", result)]
	}
	return max(0, ended)
}

// lastGood returns the last sample without an error.
func lastGood(samples []observe.Sample) (observe.Sample, bool) {
	for _, s := range slices.Backward(samples) {
		if s.Err == "" {
			return s, true
		}
	}
	return observe.Sample{}, false
}

package raft

import (
	"context"
	"strings"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
)

// trafficAgreement: no node received more heartbeats, AppendEntries or vote requests than the proxy forwarded to it. So no
// message bypasses the proxy, and the nodes' counters, which other checks use, are not too high.
//
// The proxy counts a message, and each copy of it, before it sends the first byte. The harness reads the proxy's counts after those of
// the nodes, so a node's count may be lower. Nodes that received corrupted messages are not judged.
func trafficAgreement(_ context.Context, r *check.Result) string {
	proxy, scraped := lastGood(r.Run.Proxy)
	if !scraped {
		r.NotObserved("samples of the proxy")
	}
	if !needWitness(r) || !scraped {
		return ""
	}
	for _, node := range r.Run.Nodes {
		if receivedCorrupted(node, proxy) {
			continue
		}
		heartbeats, requests := forwarded(r.Run, node)
		compareReceived(r, node, "heartbeats", "raft_heartbeats_received_total", heartbeats)
		compareReceived(r, node, "AppendEntries", "raft_append_entries_received_total", requests["Raft.AppendEntries"])
		compareReceived(r, node, "vote requests", "raft_votes_total", requests["Raft.RequestVote"])
	}
	return plural.Count(r.Judged, "message") + " that nodes received had passed the proxy"
}

func compareReceived(r *check.Result, node, what, metric string, forwarded uint64) {
	received := received(r.Run, node, metric)
	r.Judged += int(received)
	if received > float64(forwarded) {
		r.Fail(r.Run.Witness.Mono, node, "%s counted %.0f received %s, but the proxy forwarded only %d to it", node, received, what, forwarded)
	}
}

// forwarded returns how many heartbeats, and how many requests by method, the proxy forwarded to a node.
func forwarded(r *check.Run, node string) (heartbeats uint64, requests map[string]uint64) {
	requests = map[string]uint64{}
	for name, link := range r.Witness.Links {
		if !strings.HasSuffix(name, "->"+node) {
			continue
		}
		heartbeats += link.Forwarded.Heartbeats
		for method, n := range link.Forwarded.Requests {
			requests[method] += n
		}
	}
	return heartbeats, requests
}

// received adds up a counter over its labels and the node's processes. It ignores samples that ended after the witness's report.
func received(r *check.Run, node, metric string) float64 {
	total := 0.0
	for _, samples := range samplesByProcess(r.Samples[node]) {
		highest := 0.0
		for _, s := range samples {
			if s.End() > r.Witness.Mono {
				continue
			}
			sum := s.Series[metric]
			for key, value := range s.Series {
				if strings.HasPrefix(key, metric+"{") {
					sum += value
				}
			}
			highest = max(highest, sum)
		}
		total += highest
	}
	return total
}

// receivedCorrupted reports whether the proxy corrupted messages to a node.
func receivedCorrupted(node string, proxy observe.Sample) bool {
	for key, n := range proxy.Series {
		link, _ := observe.Label(key, "link")
		action, _ := observe.Label(key, "action")
		if n > 0 && strings.HasPrefix(key, "chaosproxy_frames_affected_total{") && strings.HasSuffix(link, "->"+node) && action == "corrupt" {
			return true
		}
	}
	return false
}

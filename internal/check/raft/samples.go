package raft

import (
	"slices"
	"strings"

	"whitewater/internal/evidence/observe"
)

// firstSamples is how many samples of each node count as the first.
const firstSamples = 500

// Samples collects the samples of a run, and drops what no check reads.
//
// The last successful sample of a node stays whole. The others keep the series that show time passing: the process's clock, its
// heartbeats and its role. They keep the node's indexes and counters of messages if they are among the first, or an index or a term has
// changed.
type Samples struct {
	ByNode map[string][]observe.Sample
	names  map[string]string // one copy of each key
	latest map[string]latest
}

// latest is the last successful sample of a node.
type latest struct {
	position int
	changed  bool // its indexes or terms differ from those before
}

// NewSamples returns an empty collection.
func NewSamples() *Samples {
	return &Samples{ByNode: map[string][]observe.Sample{}, names: map[string]string{}, latest: map[string]latest{}}
}

// Add appends a sample.
func (c *Samples) Add(s observe.Sample) {
	samples := append(c.ByNode[s.Node], s)
	c.ByNode[s.Node] = samples
	if s.Err != "" {
		return
	}
	now := latest{position: len(samples) - 1, changed: true}
	if before, known := c.latest[s.Node]; known {
		previous := &samples[before.position]
		now.changed = previous.Start != s.Start || slices.ContainsFunc(stateMetrics(), func(name string) bool { return previous.Series[name] != s.Series[name] })
		previous.Series = c.thin(previous.Series, before.changed || before.position < firstSamples)
	}
	c.latest[s.Node] = now
}

// stateMetrics returns the terms and indexes that checks read.
func stateMetrics() []string {
	return []string{"raft_term", "raft_last_won_term", "raft_last_log_index", "raft_commit_index", "raft_applied_index", "raft_snapshot_index"}
}

func (c *Samples) thin(series map[string]float64, changed bool) map[string]float64 {
	kept := map[string]float64{}
	for key, value := range series {
		var keep bool
		switch name, _, _ := strings.Cut(key, "{"); name {
		case monotonicSeconds, heartbeatsSent, "raft_term":
			keep = true
		case heartbeatsMax:
			keep = value > 0
		case "raft_elections_finished_total":
			keep = key == electionsWon && value > 0
		case watchedFrames:
			watch, _ := observe.Label(key, "watch")
			keep = watch == "heartbeat"
		case "chaosproxy_connections", "chaosproxy_connections_total", "chaosproxy_frames_affected_total":
			keep = value != 0 // in a run that has not ended, any sample can be the last that counts
		case "raft_role":
			keep = value == 1
		case "raft_heartbeats_received_total", "raft_append_entries_received_total", "raft_votes_total":
			keep = changed && value > 0
		default:
			keep = changed && slices.Contains(stateMetrics(), name)
		}
		if !keep {
			continue
		}
		if _, known := c.names[key]; !known {
			c.names[key] = key
		}
		kept[c.names[key]] = value
	}
	return kept
}

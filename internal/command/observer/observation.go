package observer

import (
	"whitewater/internal/check"
	"whitewater/internal/evidence/churn"
	"whitewater/pkg/kv/overview"
)

const (
	termMetric      = "raft_term"
	roleMetric      = "raft_role"
	leaderMetric    = "raft_known_leader"
	commitMetric    = "raft_commit_index"
	lastIndexMetric = "raft_last_log_index"
)

// judgedMetrics returns the metrics that this package and its checks read.
func judgedMetrics() []string {
	return []string{
		termMetric, roleMetric, leaderMetric, commitMetric, lastIndexMetric,
		"process_start_time_seconds", "raft_monotonic_seconds", "raft_last_won_term", "raft_applied_index", "raft_snapshot_index",
		"raft_heartbeats_sent_total", "raft_heartbeats_per_second_max",
	}
}

// observation is everything that the command has seen of a cluster.
type observation struct {
	nodes       []node
	members     []string
	run         *check.Run        // has the samples
	cluster     *overview.Cluster // at the end; nil: no node answered then
	writes      writes
	churn       *churn.Churn // nil: no node has answered
	reigns      []churn.Reign
	interrupted bool
}

// final returns a node's metrics at the end; nil if it did not answer then.
func (o *observation) final(name string) map[string]float64 {
	samples := o.run.Samples[name]
	if len(samples) == 0 {
		return nil
	}
	return samples[len(samples)-1].Series
}

// hasSeen reports whether any sample has a series.
func (o *observation) hasSeen(key string) bool {
	for _, samples := range o.run.Samples {
		for _, s := range samples {
			if _, has := s.Series[key]; has {
				return true
			}
		}
	}
	return false
}

// commitAt returns the highest commit index that any node had reported by a moment.
func (o *observation) commitAt(mono int64) float64 {
	highest := 0.0
	for _, samples := range o.run.Samples {
		for _, s := range samples {
			if s.End() <= mono {
				highest = max(highest, s.Series[commitMetric])
			}
		}
	}
	return highest
}

// leader returns the node that a majority of the voters follows at the end; "" if there is none.
func (o *observation) leader() string {
	if o.cluster == nil {
		return ""
	}
	return string(o.cluster.Leader)
}

package main

import (
	"regexp"
	"slices"
)

// emptyText returns what a panel shows if its queries return nothing; "": Grafana's "No data". Only a text that begins with "None"
// says that an empty panel is normal for raftnode.
func (p panel) emptyText() string {
	isRare := p.rare || p.drawing == bars || p.drawing == points
	isEmptyForLab := !slices.ContainsFunc(p.queries, query.worksForLab)
	switch {
	case isRare && isEmptyForLab:
		return "None (not known for a lab's Raft)"
	case isRare:
		return "None"
	case isEmptyForLab:
		return "No data (never any for a lab's Raft, which does not report this)"
	}
	return ""
}

// worksForLab reports whether a lab's node serves all the metrics of nodes that the query reads.
func (q query) worksForLab() bool {
	for _, name := range regexp.MustCompile(`\b(raft|kv|rpc)_\w+`).FindAllString(q.expr, -1) {
		if !slices.Contains(labMetrics(), name) {
			return false
		}
	}
	return true
}

// labMetrics returns the metrics of a lab's node that panels can read. A test compares them with the node's code.
func labMetrics() []string {
	return []string{
		"raft_applied_index", "raft_commit_index", "raft_election_duration_seconds_count", "raft_election_duration_seconds_sum",
		"raft_elections_finished_total", "raft_elections_started_total", "raft_heartbeats_per_second_max", "raft_heartbeats_received_total",
		"raft_heartbeats_sent_total", "raft_is_leader", "raft_known_leader", "raft_last_won_term", "raft_leader_changes_total",
		"raft_leader_contact_age_seconds", "raft_leaderless_seconds_total", "raft_monotonic_seconds", "raft_role", "raft_stepdowns_total",
		"raft_term",
	}
}

package dashboards

import (
	"maps"
	"slices"
	"strings"
)

// keeping says what the relay passes on of a metric. A process has more than a thousand series, and a run has hundreds of processes.
type keeping struct {
	onceUsed bool   // a series is left out until it has been above 0
	sumOver  string // a label that no panel reads; "": none
}

// keptMetrics returns the series that the dashboards read, by name. test/monitoring compares them with the queries.
func keptMetrics() map[string]keeping {
	kept := map[string]keeping{}
	for _, name := range []string{
		"kv_keys", "kv_sessions", "kv_state_bytes", "process_start_time_seconds",
		"raft_applied_index", "raft_busy_seconds_total", "raft_elections_finished_total", "raft_elections_started_total",
		"raft_heartbeats_per_second_max", "raft_heartbeats_received_total", "raft_heartbeats_sent_total", "raft_known_leader",
		"raft_last_log_index", "raft_last_won_term", "raft_leader_changes_total", "raft_leader_contact_age_seconds",
		"raft_leaderless_seconds_total", "raft_monotonic_seconds", "raft_peer_match_index", "raft_peer_state", "raft_proposals_pending",
		"raft_queue_length", "raft_quorum_contact_age_seconds", "raft_role", "raft_stepdowns_total", "raft_storage_free_bytes",
		"raft_storage_log_bytes", "raft_term", "raft_votes_total", "rpc_peer_connection",
	} {
		kept[name] = keeping{}
	}
	// The panels read these with rate(), increase() or "> 0", so they lose nothing without a series that stays at 0.
	for _, name := range []string{
		"chaosproxy_faults_active", "chaosproxy_injected_delay_seconds_bucket", "chaosproxy_witness_violations_total",
		"kv_duplicate_requests_total", "kv_request_duration_seconds_bucket", "kv_requests_total", "raft_append_batch_entries_count",
		"raft_append_batch_entries_sum", "raft_append_entries_replies_total", "raft_applied_entries_total",
		"raft_apply_latency_seconds_bucket", "raft_commit_latency_seconds_bucket", "raft_election_duration_seconds_count",
		"raft_election_duration_seconds_sum", "raft_entries_sent_total", "raft_heartbeats_suppressed_total", "raft_proposals_lost_total",
		"raft_proposals_total", "raft_read_index_duration_seconds_bucket", "raft_reads_total", "raft_snapshot_create_duration_seconds_count",
		"raft_snapshot_create_duration_seconds_sum", "raft_snapshot_transfer_bytes_total", "raft_snapshots_created_total",
		"raft_snapshots_installed_total", "raft_storage_fsync_duration_seconds_bucket", "raft_timer_lateness_seconds_bucket",
		"rpc_dials_total", "rpc_sent_bytes_total",
	} {
		kept[name] = keeping{onceUsed: true}
	}
	kept["chaosproxy_frames_affected_total"] = keeping{onceUsed: true, sumOver: "kind"}
	for _, name := range []string{"chaosproxy_frames_total", "rpc_client_duration_seconds_bucket", "rpc_client_requests_total"} {
		kept[name] = keeping{onceUsed: true, sumOver: "method"}
	}
	return kept
}

// Passes reports whether the relay passes on the series with a name, and returns the label that it removes from them, if any.
func Passes(name string) (removedLabel string, isPassed bool) {
	if slices.Contains([]string{nodeUp, electionsTotal, leaderChangesTotal}, name) {
		return "", true
	}
	how, isPassed := keptMetrics()[name]
	return how.sumOver, isPassed
}

func proxyMetrics() []string {
	return slices.DeleteFunc(families(), func(name string) bool { return !isOfProxy(name) })
}

func nodeMetrics() []string { return slices.DeleteFunc(families(), isOfProxy) }

func isOfProxy(name string) bool { return strings.HasPrefix(name, "chaosproxy_") }

// families returns the kept metrics as the filter ?name[]= knows them: a histogram has one name for all its series.
func families() []string {
	names := map[string]bool{}
	for name := range keptMetrics() {
		family, _ := cutHistogramSuffix(name)
		names[family] = true
	}
	return slices.Sorted(maps.Keys(names))
}

func cutHistogramSuffix(name string) (family string, isHistogram bool) {
	for _, suffix := range []string{"_bucket", "_sum", "_count"} {
		if family, found := strings.CutSuffix(name, suffix); found {
			return family, true
		}
	}
	return name, false
}

// onlyRises reports whether a series is a counter or a part of a histogram.
func onlyRises(name string) bool {
	_, isHistogram := cutHistogramSuffix(name)
	return isHistogram || strings.HasSuffix(name, "_total")
}

# Alerts for a cluster of raftnode processes. docs/raftnode/monitoring.md says what to do about each.
#
# The limits fit the default --election-timeout of 600 ms: a tenth of it for an
# fsync, half of it for a late timer. Nodes need the target labels job="raft",
# cluster and node; chaosproxy needs cluster. `make up` sets them.
groups:
  - name: whitewater
    rules:
      # Availability
      - alert: RaftNoLeader
        expr: count by (cluster) (up{job="raft"}) unless on (cluster) raft_role{role="leader"} == 1
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }} has no leader, so it accepts no writes."

      - alert: RaftQuorumLost
        expr: sum by (cluster) (up{job="raft"}) <= count by (cluster) (up{job="raft"}) / 2
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }} has no majority. Nodes that answer: {{ $value }}."

      - alert: RaftNodeDown
        expr: up{job="raft"} == 0
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} of {{ $labels.cluster }} does not answer."

      - alert: RaftNodeRestarted
        expr: changes(process_start_time_seconds{job="raft"}[1m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} of {{ $labels.cluster }} restarted within the last minute."

      # Elections
      - alert: RaftManyElections
        expr: max by (cluster) (raft_term) - min_over_time(max by (cluster) (raft_term)[5m:5s]) >= 5
        labels: {severity: warning}
        annotations:
          summary: "The term of {{ $labels.cluster }} rose by {{ $value }} in 5 minutes."

      # With pre-votes, a node that cannot win does not raise the term.
      - alert: RaftNodeStartsElections
        expr: max by (cluster, node, reason) (increase(raft_elections_started_total[1m])) >= 5
        for: 15s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} of {{ $labels.cluster }} keeps starting elections. The reason is {{ $labels.reason }}."

      - alert: RaftTimersLate
        expr: histogram_quantile(0.99, sum by (cluster, node, le) (rate(raft_timer_lateness_seconds_bucket[1m]))) > 0.3
        for: 15s
        labels: {severity: warning}
        annotations:
          summary: "The timers of {{ $labels.node }} in {{ $labels.cluster }} fire {{ $value | humanizeDuration }} late (p99). Its machine is overloaded."

      # Writes
      - alert: RaftCommitStalled
        expr: >-
          max by (cluster) ((raft_last_log_index - raft_commit_index) and on (cluster, node) (raft_role{role="leader"} == 1)) > 0
          and max by (cluster) (raft_commit_index) == max by (cluster) (raft_commit_index offset 10s)
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }} has a leader but commits nothing, while {{ $value }} entries wait."

      - alert: RaftOverloaded
        expr: sum by (cluster, node) (increase(raft_proposals_total{result="overloaded"}[1m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} of {{ $labels.cluster }} refuses writes, because too many are uncommitted."

      - alert: RaftFollowerLags
        expr: raft_last_log_index - on (cluster, node) group_right () raft_peer_match_index > 10000
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.peer }} of {{ $labels.cluster }} is {{ $value }} entries behind the leader {{ $labels.node }}."

      - alert: RaftDiskSlow
        expr: histogram_quantile(0.99, sum by (cluster, node, le) (rate(raft_storage_fsync_duration_seconds_bucket[1m]))) > 0.06
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "An fsync of {{ $labels.node }} in {{ $labels.cluster }} takes {{ $value | humanizeDuration }} (p99)."

      - alert: RaftDiskHangs
        expr: raft_disk_hangs == 1
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.node }} in {{ $labels.cluster }} finishes no write."

      # Bugs: none of these may ever fire.
      - alert: RaftTwoLeadersInOneTerm
        expr: count_values by (cluster) ("term", raft_last_won_term > 0) > 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} nodes of {{ $labels.cluster }} won the election of term {{ $labels.term }}."

      - alert: RaftAppliedUncommitted
        expr: raft_applied_index > raft_commit_index
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.node }} of {{ $labels.cluster }} applied entry {{ $value }}, which is not committed."

      # d seconds of the node's own clock are covered by ceil(d) seconds of at most
      # ten heartbeats each. Both samples must be of the same process.
      - alert: RaftHeartbeatLimitExceeded
        expr: >-
          (raft_heartbeats_sent_total - raft_heartbeats_sent_total offset 5s)
          - on (cluster, node) group_left () 10 * ceil(raft_monotonic_seconds - raft_monotonic_seconds offset 5s) > 0
          and on (cluster, node) process_start_time_seconds{job="raft"} == process_start_time_seconds{job="raft"} offset 5s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.node }} of {{ $labels.cluster }} sent {{ $labels.peer }} more than ten heartbeats within a second."

      # The proxy's links are called SOURCE->TARGET.
      - alert: RaftHeartbeatsUncounted
        expr: >-
          label_replace(label_replace(rate(chaosproxy_witness_heartbeats_total[1m]),
          "node", "$1", "link", "(.+)->.+"), "peer", "$1", "link", ".+->(.+)")
          - on (cluster, node, peer) rate(raft_heartbeats_sent_total[1m]) > 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.node }} of {{ $labels.cluster }} sends {{ $labels.peer }} more heartbeats than it counts."

      - alert: RaftRuleBroken
        expr: sum by (cluster, rule) (increase(chaosproxy_witness_violations_total[5m])) > 0
        labels: {severity: critical}
        annotations:
          summary: "The proxy saw a message in {{ $labels.cluster }} that breaks the rule {{ $labels.rule }}."

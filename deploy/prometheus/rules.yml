# Alerts for a cluster of raftnode processes. docs/raftnode/monitoring.md says what to do about each.
#
# The limits fit the default --election-timeout of 600 ms: a tenth of it for an
# fsync, half of it for a late timer. Nodes need the target labels job="raft",
# cluster and node; chaosproxy needs cluster. `make up` sets them.
#
# A scenario causes its faults on purpose, and the harness judges it. So the rules
# leave out the series with the label harness_scenario. Scenarios have no "up".
#
# The rules work with scrape intervals from 1 s to 60 s. A rate needs two samples,
# so "rate(x[1m]) or rate(x[3m])" looks further back if a minute has only one.
# One sample can outlast a "for", so idelta asks for the one before it, too.
groups:
  - name: whitewater
    rules:
      # Availability
      # With rare scrapes, Prometheus may see the old leader go long before it sees the new one.
      - alert: RaftNoLeader
        expr: >-
          count by (cluster) (up{job="raft"}) unless on (cluster) raft_role{role="leader"} == 1
          unless on (cluster) (max_over_time(raft_role{role="leader"}[135s]) == 1
          and on (cluster) max by (cluster) (count_over_time(up{job="raft"}[1m])) <= 3)
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }} has no leader, so it accepts no writes."

      # The second half counts the voters that service discovery has dropped.
      - alert: RaftQuorumLost
        expr: >-
          sum by (cluster) (-idelta(up{job="raft"}[3m]) > 0 and up or up{job="raft"}) <= count by (cluster) (up{job="raft"}) / 2
          or (count by (cluster) (up{job="raft"}) <= max by (cluster) (raft_members{suffrage="voter"}) / 2
          unless on (cluster) raft_known_leader == 1)
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }} has no majority. Nodes that answer: {{ $value }}."

      - alert: RaftNodeDown
        expr: up{job="raft"} == 0 unless idelta(up{job="raft"}[3m]) < 0
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} of {{ $labels.cluster }} does not answer."

      # A node that service discovery has dropped has no "up", but its leader misses it.
      - alert: RaftMemberSilent
        expr: raft_peer_contact_age_seconds{harness_scenario=""} > 30
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.peer }} of {{ $labels.cluster }} does not answer its leader {{ $labels.node }}."

      - alert: RaftClusterGone
        expr: count by (cluster) (last_over_time(up{job="raft"}[1h])) unless on (cluster) up{job="raft"}
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "All nodes of {{ $labels.cluster }} have left service discovery."

      - alert: RaftLinesDropped
        expr: increase(raftnode_dropped_lines_total{harness_scenario=""}[5m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} of {{ $labels.cluster }} drops lines of its {{ $labels.output }}."

      - alert: RaftNodeRestarted
        expr: changes(process_start_time_seconds{job="raft",harness_scenario=""}[5m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} of {{ $labels.cluster }} restarted within the last 5 minutes."

      # Elections
      - alert: RaftManyElections
        expr: max by (cluster) (raft_term{harness_scenario=""}) - min_over_time(max by (cluster) (raft_term)[5m:5s]) >= 5
        labels: {severity: warning}
        annotations:
          summary: "The term of {{ $labels.cluster }} rose by {{ $value }} in 5 minutes."

      # With pre-votes, a node that cannot win does not raise the term.
      - alert: RaftNodeStartsElections
        expr: >-
          max by (cluster, node, reason) (increase(raft_elections_started_total{harness_scenario=""}[1m])
          or increase(raft_elections_started_total{harness_scenario=""}[3m]) / 3) >= 5
        for: 15s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} of {{ $labels.cluster }} keeps starting elections. The reason is {{ $labels.reason }}."

      - alert: RaftTimersLate
        expr: >-
          histogram_quantile(0.99, sum by (cluster, node, le)
          (rate(raft_timer_lateness_seconds_bucket{harness_scenario=""}[1m])
          or rate(raft_timer_lateness_seconds_bucket{harness_scenario=""}[3m]))) > 0.3
        for: 15s
        labels: {severity: warning}
        annotations:
          summary: "The timers of {{ $labels.node }} in {{ $labels.cluster }} fire {{ $value | humanizeDuration }} late (p99). Its machine is overloaded."

      # Writes
      - alert: RaftCommitStalled
        expr: >-
          max by (cluster) ((raft_last_log_index{harness_scenario=""} - raft_commit_index) and on (cluster, node) (raft_role{role="leader"} == 1)
          and idelta(raft_commit_index[3m]) == 0 and raft_last_log_index - idelta(raft_last_log_index[3m]) > raft_commit_index) > 0
          and max by (cluster) (raft_commit_index) == max by (cluster) (raft_commit_index offset 10s)
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }} has a leader but commits nothing, while {{ $value }} entries wait."

      - alert: RaftOverloaded
        expr: >-
          sum by (cluster, node)
          (increase(raft_proposals_total{result="overloaded",harness_scenario=""}[1m])
          or increase(raft_proposals_total{result="overloaded",harness_scenario=""}[3m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} of {{ $labels.cluster }} refuses writes, because too many are uncommitted."

      - alert: RaftFollowerLags
        expr: >-
          raft_last_log_index{harness_scenario=""} - on (cluster, node) group_right () raft_peer_match_index > 10000
          and (raft_last_log_index - idelta(raft_last_log_index[3m]))
          - on (cluster, node) group_right () (raft_peer_match_index - idelta(raft_peer_match_index[3m])) > 10000
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.peer }} of {{ $labels.cluster }} is {{ $value }} entries behind the leader {{ $labels.node }}."

      - alert: RaftDiskSlow
        expr: >-
          histogram_quantile(0.99, sum by (cluster, node, le)
          (rate(raft_storage_fsync_duration_seconds_bucket{harness_scenario=""}[1m])
          or rate(raft_storage_fsync_duration_seconds_bucket{harness_scenario=""}[3m]))) > 0.06
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "An fsync of {{ $labels.node }} in {{ $labels.cluster }} takes {{ $value | humanizeDuration }} (p99)."

      - alert: RaftDiskHangs
        expr: raft_disk_hangs{harness_scenario=""} == 1
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.node }} in {{ $labels.cluster }} finishes no write."

      # For releases without raft_disk_full, this assumes the default --min-free-bytes.
      - alert: RaftDiskFull
        expr: >-
          raft_disk_full{harness_scenario=""} == 1
          or (raft_storage_free_bytes{harness_scenario=""} - raft_snapshot_size_bytes or raft_storage_free_bytes{harness_scenario=""}) < 16 * 2^20 unless raft_disk_full
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.node }} in {{ $labels.cluster }} is so full that the node refuses writes."

      - alert: RaftSecondCluster
        expr: raft_foreign_peers{harness_scenario=""} > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.node }} of {{ $labels.cluster }} has met a second cluster."

      # Bugs: none of these may ever fire.
      - alert: RaftTwoLeadersInOneTerm
        expr: count_values by (cluster) ("term", raft_last_won_term{harness_scenario=""} > 0) > 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} nodes of {{ $labels.cluster }} won the election of term {{ $labels.term }}."

      - alert: RaftAppliedUncommitted
        expr: raft_applied_index{harness_scenario=""} > raft_commit_index
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.node }} of {{ $labels.cluster }} applied entry {{ $value }}, which is not committed."

      # d seconds of the node's own clock are covered by ceil(d) seconds of at most
      # ten heartbeats each. Both samples must be of the same process.
      - alert: RaftHeartbeatLimitExceeded
        expr: >-
          (raft_heartbeats_sent_total{harness_scenario=""} - raft_heartbeats_sent_total offset 5s)
          - on (cluster, node) group_left () 10 * ceil(raft_monotonic_seconds - raft_monotonic_seconds offset 5s) > 0
          and on (cluster, node) process_start_time_seconds{job="raft"} == process_start_time_seconds{job="raft"} offset 5s
          or (raft_heartbeats_sent_total{harness_scenario=""} - raft_heartbeats_sent_total offset 1m)
          - on (cluster, node) group_left () 10 * ceil(raft_monotonic_seconds - raft_monotonic_seconds offset 1m) > 0
          and on (cluster, node) process_start_time_seconds{job="raft"} == process_start_time_seconds{job="raft"} offset 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.node }} of {{ $labels.cluster }} sent {{ $labels.peer }} more than ten heartbeats within a second."

      # The proxy's links are called SOURCE->TARGET. Rare scrapes see the proxy and
      # the node at different times, which only a long range evens out.
      - alert: RaftHeartbeatsUncounted
        expr: >-
          (label_replace(label_replace(rate(chaosproxy_witness_heartbeats_total{harness_scenario=""}[1m]),
          "node", "$1", "link", "(.+)->.+"), "peer", "$1", "link", ".+->(.+)")
          - on (cluster, node, peer) rate(raft_heartbeats_sent_total[1m])
          or label_replace(label_replace(rate(chaosproxy_witness_heartbeats_total{harness_scenario=""}[15m]),
          "node", "$1", "link", "(.+)->.+"), "peer", "$1", "link", ".+->(.+)")
          - on (cluster, node, peer) rate(raft_heartbeats_sent_total[15m])) > 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.node }} of {{ $labels.cluster }} sends {{ $labels.peer }} more heartbeats than it counts."

      - alert: RaftRuleBroken
        expr: sum by (cluster, rule) (increase(chaosproxy_witness_violations_total{harness_scenario=""}[5m])) > 0
        labels: {severity: critical}
        annotations:
          summary: "The proxy saw a message in {{ $labels.cluster }} that breaks the rule {{ $labels.rule }}."

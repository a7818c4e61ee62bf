# For each alert: a cause that makes it fire, and its end. Run them with
#
#     promtool test rules deploy/prometheus/rules_test.yml
#
# One value a second: 1x59 is a minute of 1, 0+2x9 counts by 2 from 0 to 18.
rule_files: [rules.yml]
evaluation_interval: 5s
tests:
  - name: RaftNoLeader, the leader steps down for half a minute
    interval: 1s
    input_series:
      - {series: 'up{job="raft",cluster="c",node="n1"}', values: '1x100'}
      - {series: 'up{job="raft",cluster="c",node="n2"}', values: '1x100'}
      - {series: 'up{job="raft",cluster="c",node="n3"}', values: '1x100'}
      - {series: 'raft_role{cluster="c",node="n1",role="leader"}', values: '1x9 0x29 1x40'}
    alert_rule_test:
      - {eval_time: 5s, alertname: RaftNoLeader}
      - {eval_time: 15s, alertname: RaftNoLeader}
      - eval_time: 30s
        alertname: RaftNoLeader
        exp_alerts:
          - exp_labels: {cluster: c, severity: critical}
            exp_annotations: {summary: "c has no leader, so it accepts no writes."}
      - {eval_time: 45s, alertname: RaftNoLeader}
  - name: RaftNoLeader, every node is down
    interval: 1s
    input_series:
      - {series: 'up{job="raft",cluster="c",node="n1"}', values: '0x60'}
      - {series: 'up{job="raft",cluster="c",node="n2"}', values: '0x60'}
      - {series: 'up{job="raft",cluster="c",node="n3"}', values: '0x60'}
    alert_rule_test:
      - {eval_time: 10s, alertname: RaftNoLeader}
      - eval_time: 30s
        alertname: RaftNoLeader
        exp_alerts:
          - exp_labels: {cluster: c, severity: critical}
            exp_annotations: {summary: "c has no leader, so it accepts no writes."}
  - name: RaftQuorumLost, two of three nodes end, one returns
    interval: 1s
    input_series:
      - {series: 'up{job="raft",cluster="c",node="n1"}', values: '1x100'}
      - {series: 'up{job="raft",cluster="c",node="n2"}', values: '1x9 0x29 1x40'}
      - {series: 'up{job="raft",cluster="c",node="n3"}', values: '1x9 0x70'}
    alert_rule_test:
      - {eval_time: 5s, alertname: RaftQuorumLost}
      - {eval_time: 15s, alertname: RaftQuorumLost}
      - eval_time: 30s
        alertname: RaftQuorumLost
        exp_alerts:
          - exp_labels: {cluster: c, severity: critical}
            exp_annotations: {summary: "c has no majority. Nodes that answer: 1."}
      - {eval_time: 45s, alertname: RaftQuorumLost}
  - name: RaftQuorumLost, every node is down
    interval: 1s
    input_series:
      - {series: 'up{job="raft",cluster="c",node="n1"}', values: '0x60'}
      - {series: 'up{job="raft",cluster="c",node="n2"}', values: '0x60'}
      - {series: 'up{job="raft",cluster="c",node="n3"}', values: '0x60'}
    alert_rule_test:
      - {eval_time: 10s, alertname: RaftQuorumLost}
      - eval_time: 30s
        alertname: RaftQuorumLost
        exp_alerts:
          - exp_labels: {cluster: c, severity: critical}
            exp_annotations: {summary: "c has no majority. Nodes that answer: 0."}
  - name: RaftNodeDown, one node ends and returns
    interval: 1s
    input_series:
      - {series: 'up{job="raft",cluster="c",node="n1"}', values: '1x100'}
      - {series: 'up{job="raft",cluster="c",node="n2"}', values: '1x100'}
      - {series: 'up{job="raft",cluster="c",node="n3"}', values: '1x9 0x39 1x40'}
    alert_rule_test:
      - {eval_time: 5s, alertname: RaftNodeDown}
      - {eval_time: 30s, alertname: RaftNodeDown}
      - eval_time: 45s
        alertname: RaftNodeDown
        exp_alerts:
          - exp_labels: {cluster: c, job: raft, node: n3, severity: warning}
            exp_annotations: {summary: "n3 of c does not answer."}
      - {eval_time: 55s, alertname: RaftNodeDown}
  - name: RaftNodeRestarted, one restart
    interval: 1s
    input_series:
      - {series: 'process_start_time_seconds{job="raft",cluster="c",node="n1"}', values: '100x29 200x320'}
    alert_rule_test:
      - {eval_time: 20s, alertname: RaftNodeRestarted}
      - eval_time: 31s
        alertname: RaftNodeRestarted
        exp_alerts:
          - exp_labels: {cluster: c, job: raft, node: n1, severity: warning}
            exp_annotations: {summary: "n1 of c restarted within the last 5 minutes."}
      - eval_time: 80s
        alertname: RaftNodeRestarted
        exp_alerts:
          - exp_labels: {cluster: c, job: raft, node: n1, severity: warning}
            exp_annotations: {summary: "n1 of c restarted within the last 5 minutes."}
      - {eval_time: 340s, alertname: RaftNodeRestarted}
  - name: RaftManyElections, five elections within a minute
    interval: 1s
    input_series:
      - {series: 'raft_term{cluster="c",node="n1"}', values: '7x59 8+1x4 12x400'}
      - {series: 'raft_term{cluster="c",node="n2"}', values: '7x59 8+1x4 12x400'}
    alert_rule_test:
      - {eval_time: 50s, alertname: RaftManyElections}
      - eval_time: 70s
        alertname: RaftManyElections
        exp_alerts:
          - exp_labels: {cluster: c, severity: warning}
            exp_annotations: {summary: "The term of c rose by 5 in 5 minutes."}
      - eval_time: 300s
        alertname: RaftManyElections
        exp_alerts:
          - exp_labels: {cluster: c, severity: warning}
            exp_annotations: {summary: "The term of c rose by 5 in 5 minutes."}
      - {eval_time: 420s, alertname: RaftManyElections}
  - name: RaftManyElections, a new node joins in a high term
    interval: 1s
    input_series:
      - {series: 'raft_term{cluster="c",node="n1"}', values: '70x200'}
      - {series: 'raft_term{cluster="c",node="n2"}', values: '_x50 0x9 70x100'}
    alert_rule_test:
      - {eval_time: 55s, alertname: RaftManyElections}
      - {eval_time: 65s, alertname: RaftManyElections}
      - {eval_time: 100s, alertname: RaftManyElections}
  - name: RaftNodeStartsElections, a node that cannot win tries once a second
    interval: 1s
    input_series:
      - {series: 'raft_elections_started_total{cluster="c",node="n1",kind="pre_vote",reason="timeout"}', values: '0x29 1+1x60 61x120'}
      - {series: 'raft_elections_started_total{cluster="c",node="n1",kind="vote",reason="timeout"}', values: '0x300'}
    alert_rule_test:
      - {eval_time: 20s, alertname: RaftNodeStartsElections}
      - {eval_time: 40s, alertname: RaftNodeStartsElections}
      - eval_time: 60s
        alertname: RaftNodeStartsElections
        exp_alerts:
          - exp_labels: {cluster: c, node: n1, reason: timeout, severity: warning}
            exp_annotations: {summary: "n1 of c keeps starting elections. The reason is timeout."}
      - eval_time: 90s
        alertname: RaftNodeStartsElections
        exp_alerts:
          - exp_labels: {cluster: c, node: n1, reason: timeout, severity: warning}
            exp_annotations: {summary: "n1 of c keeps starting elections. The reason is timeout."}
      - {eval_time: 170s, alertname: RaftNodeStartsElections}
  - name: RaftTimersLate, timers are late for a minute
    interval: 1s
    input_series:
      - {series: 'raft_timer_lateness_seconds_bucket{cluster="c",node="n1",timer="election",le="0.05"}', values: '0+10x60 600x60 610+10x120'}
      - {series: 'raft_timer_lateness_seconds_bucket{cluster="c",node="n1",timer="election",le="0.5"}', values: '0+10x241'}
      - {series: 'raft_timer_lateness_seconds_bucket{cluster="c",node="n1",timer="election",le="+Inf"}', values: '0+10x241'}
    alert_rule_test:
      - {eval_time: 50s, alertname: RaftTimersLate}
      - eval_time: 90s
        alertname: RaftTimersLate
        exp_alerts:
          - exp_labels: {cluster: c, node: n1, severity: warning}
            exp_annotations: {summary: "The timers of n1 in c fire 491ms late (p99). Its machine is overloaded."}
      - eval_time: 120s
        alertname: RaftTimersLate
        exp_alerts:
          - exp_labels: {cluster: c, node: n1, severity: warning}
            exp_annotations: {summary: "The timers of n1 in c fire 495.5ms late (p99). Its machine is overloaded."}
      - {eval_time: 200s, alertname: RaftTimersLate}
  - name: RaftCommitStalled, entries wait for half a minute
    interval: 1s
    input_series:
      - {series: 'raft_role{cluster="c",node="n1",role="leader"}', values: '1x200'}
      - {series: 'raft_last_log_index{cluster="c",node="n1"}', values: '3+5x30 153x39 158+5x100'}
      - {series: 'raft_commit_index{cluster="c",node="n1"}', values: '0+5x30 150x39 155+5x100'}
      - {series: 'raft_commit_index{cluster="c",node="n2"}', values: '0+5x30 150x39 155+5x100'}
    alert_rule_test:
      - {eval_time: 20s, alertname: RaftCommitStalled}
      - {eval_time: 50s, alertname: RaftCommitStalled}
      - eval_time: 60s
        alertname: RaftCommitStalled
        exp_alerts:
          - exp_labels: {cluster: c, severity: critical}
            exp_annotations: {summary: "c has a leader but commits nothing, while 3 entries wait."}
      - {eval_time: 75s, alertname: RaftCommitStalled}
  - name: RaftCommitStalled, nobody writes
    interval: 1s
    input_series:
      - {series: 'raft_role{cluster="c",node="n1",role="leader"}', values: '1x100'}
      - {series: 'raft_last_log_index{cluster="c",node="n1"}', values: '5x100'}
      - {series: 'raft_commit_index{cluster="c",node="n1"}', values: '5x100'}
    alert_rule_test:
      - {eval_time: 60s, alertname: RaftCommitStalled}
  - name: RaftOverloaded, some writes are refused
    interval: 1s
    input_series:
      - {series: 'raft_proposals_total{cluster="c",node="n1",result="overloaded"}', values: '0x29 1+1x9 10x100'}
    alert_rule_test:
      - {eval_time: 20s, alertname: RaftOverloaded}
      - eval_time: 35s
        alertname: RaftOverloaded
        exp_alerts:
          - exp_labels: {cluster: c, node: n1, severity: warning}
            exp_annotations: {summary: "n1 of c refuses writes, because too many are uncommitted."}
      - eval_time: 80s
        alertname: RaftOverloaded
        exp_alerts:
          - exp_labels: {cluster: c, node: n1, severity: warning}
            exp_annotations: {summary: "n1 of c refuses writes, because too many are uncommitted."}
      - {eval_time: 110s, alertname: RaftOverloaded}
  - name: RaftFollowerLags, a follower receives nothing for a minute
    interval: 1s
    input_series:
      - {series: 'raft_last_log_index{cluster="c",node="n1"}', values: '0+1000x20 20000x100'}
      - {series: 'raft_last_log_index{cluster="c",node="n2"}', values: '0x100'}
      - {series: 'raft_peer_match_index{cluster="c",node="n1",peer="n2"}', values: '0x59 20000x50'}
      - {series: 'raft_peer_match_index{cluster="c",node="n1",peer="n3"}', values: '0+1000x20 20000x100'}
    alert_rule_test:
      - {eval_time: 9s, alertname: RaftFollowerLags}
      - {eval_time: 30s, alertname: RaftFollowerLags}
      - eval_time: 50s
        alertname: RaftFollowerLags
        exp_alerts:
          - exp_labels: {cluster: c, node: n1, peer: n2, severity: warning}
            exp_annotations: {summary: "n2 of c is 20000 entries behind the leader n1."}
      - {eval_time: 65s, alertname: RaftFollowerLags}
  - name: RaftDiskSlow, the disk is slow for a minute
    interval: 1s
    input_series:
      - {series: 'raft_storage_fsync_duration_seconds_bucket{cluster="c",node="n1",file="log",le="0.05"}', values: '0+10x60 600x60 610+10x120'}
      - {series: 'raft_storage_fsync_duration_seconds_bucket{cluster="c",node="n1",file="log",le="0.5"}', values: '0+10x241'}
      - {series: 'raft_storage_fsync_duration_seconds_bucket{cluster="c",node="n1",file="log",le="+Inf"}', values: '0+10x241'}
    alert_rule_test:
      - {eval_time: 50s, alertname: RaftDiskSlow}
      - eval_time: 100s
        alertname: RaftDiskSlow
        exp_alerts:
          - exp_labels: {cluster: c, node: n1, severity: warning}
            exp_annotations: {summary: "An fsync of n1 in c takes 493.2ms (p99)."}
      - eval_time: 120s
        alertname: RaftDiskSlow
        exp_alerts:
          - exp_labels: {cluster: c, node: n1, severity: warning}
            exp_annotations: {summary: "An fsync of n1 in c takes 495.5ms (p99)."}
      - {eval_time: 200s, alertname: RaftDiskSlow}
  - name: RaftDiskHangs, the disk hangs for ten seconds
    interval: 1s
    input_series:
      - {series: 'raft_disk_hangs{cluster="c",node="n1"}', values: '0x9 1x9 0x20'}
    alert_rule_test:
      - {eval_time: 5s, alertname: RaftDiskHangs}
      - eval_time: 15s
        alertname: RaftDiskHangs
        exp_alerts:
          - exp_labels: {cluster: c, node: n1, severity: critical}
            exp_annotations: {summary: "The disk of n1 in c finishes no write."}
      - {eval_time: 25s, alertname: RaftDiskHangs}
  - name: RaftTwoLeadersInOneTerm, two nodes win term 3
    interval: 1s
    input_series:
      - {series: 'raft_last_won_term{cluster="c",node="n1"}', values: '2x9 3x20 4x20'}
      - {series: 'raft_last_won_term{cluster="c",node="n2"}', values: '0x9 3x30'}
      - {series: 'raft_last_won_term{cluster="c",node="n3"}', values: '0x40'}
    alert_rule_test:
      - {eval_time: 5s, alertname: RaftTwoLeadersInOneTerm}
      - eval_time: 15s
        alertname: RaftTwoLeadersInOneTerm
        exp_alerts:
          - exp_labels: {cluster: c, severity: critical, term: "3"}
            exp_annotations: {summary: "2 nodes of c won the election of term 3."}
      - {eval_time: 35s, alertname: RaftTwoLeadersInOneTerm}
  - name: RaftAppliedUncommitted, an entry is applied too early
    interval: 1s
    input_series:
      - {series: 'raft_applied_index{cluster="c",node="n1"}', values: '5x9 6x20'}
      - {series: 'raft_commit_index{cluster="c",node="n1"}', values: '5x19 6x20'}
    alert_rule_test:
      - {eval_time: 5s, alertname: RaftAppliedUncommitted}
      - eval_time: 15s
        alertname: RaftAppliedUncommitted
        exp_alerts:
          - exp_labels: {cluster: c, node: n1, severity: critical}
            exp_annotations: {summary: "n1 of c applied entry 6, which is not committed."}
      - {eval_time: 25s, alertname: RaftAppliedUncommitted}
  - name: RaftHeartbeatLimitExceeded, eleven a second for ten seconds
    interval: 1s
    input_series:
      - {series: 'raft_heartbeats_sent_total{cluster="c",node="n1",peer="n2"}', values: '0+8x20 171+11x9 278+8x30'}
      - {series: 'raft_monotonic_seconds{cluster="c",node="n1"}', values: '0+1x60'}
      - {series: 'process_start_time_seconds{job="raft",cluster="c",node="n1"}', values: '100x60'}
    alert_rule_test:
      - {eval_time: 15s, alertname: RaftHeartbeatLimitExceeded}
      - eval_time: 27s
        alertname: RaftHeartbeatLimitExceeded
        exp_alerts:
          - exp_labels: {cluster: c, node: n1, peer: n2, severity: critical}
            exp_annotations: {summary: "n1 of c sent n2 more than ten heartbeats within a second."}
      - eval_time: 30s
        alertname: RaftHeartbeatLimitExceeded
        exp_alerts:
          - exp_labels: {cluster: c, node: n1, peer: n2, severity: critical}
            exp_annotations: {summary: "n1 of c sent n2 more than ten heartbeats within a second."}
      - {eval_time: 45s, alertname: RaftHeartbeatLimitExceeded}
  - name: RaftHeartbeatLimitExceeded, ten a second
    interval: 1s
    input_series:
      - {series: 'raft_heartbeats_sent_total{cluster="c",node="n1",peer="n2"}', values: '0+10x60'}
      - {series: 'raft_monotonic_seconds{cluster="c",node="n1"}', values: '0+1x60'}
      - {series: 'process_start_time_seconds{job="raft",cluster="c",node="n1"}', values: '100x60'}
    alert_rule_test:
      - {eval_time: 30s, alertname: RaftHeartbeatLimitExceeded}
      - {eval_time: 50s, alertname: RaftHeartbeatLimitExceeded}
  - name: RaftHeartbeatsUncounted, a node counts five of eight heartbeats
    interval: 1s
    input_series:
      - {series: 'raft_heartbeats_sent_total{cluster="c",node="n1",peer="n2"}', values: '0+5x300'}
      - {series: 'chaosproxy_witness_heartbeats_total{cluster="c",link="n1->n2"}', values: '0+5x60 308+8x120 1273+5x120'}
      - {series: 'raft_heartbeats_sent_total{cluster="c",node="n1",peer="n3"}', values: '0+5x300'}
      - {series: 'chaosproxy_witness_heartbeats_total{cluster="c",link="n1->n3"}', values: '0+5x300'}
    alert_rule_test:
      - {eval_time: 50s, alertname: RaftHeartbeatsUncounted}
      - {eval_time: 100s, alertname: RaftHeartbeatsUncounted}
      - eval_time: 150s
        alertname: RaftHeartbeatsUncounted
        exp_alerts:
          - exp_labels: {cluster: c, node: n1, peer: n2, severity: critical}
            exp_annotations: {summary: "n1 of c sends n2 more heartbeats than it counts."}
      - eval_time: 180s
        alertname: RaftHeartbeatsUncounted
        exp_alerts:
          - exp_labels: {cluster: c, node: n1, peer: n2, severity: critical}
            exp_annotations: {summary: "n1 of c sends n2 more heartbeats than it counts."}
      - {eval_time: 250s, alertname: RaftHeartbeatsUncounted}
  - name: RaftRuleBroken, one message breaks a rule
    interval: 1s
    input_series:
      - {series: 'chaosproxy_witness_violations_total{cluster="c",rule="vote_once"}', values: '0x29 1x400'}
    alert_rule_test:
      - {eval_time: 20s, alertname: RaftRuleBroken}
      - eval_time: 35s
        alertname: RaftRuleBroken
        exp_alerts:
          - exp_labels: {cluster: c, rule: vote_once, severity: critical}
            exp_annotations: {summary: "The proxy saw a message in c that breaks the rule vote_once."}
      - eval_time: 300s
        alertname: RaftRuleBroken
        exp_alerts:
          - exp_labels: {cluster: c, rule: vote_once, severity: critical}
            exp_annotations: {summary: "The proxy saw a message in c that breaks the rule vote_once."}
      - {eval_time: 340s, alertname: RaftRuleBroken}
  - name: RaftMemberSilent, a follower is gone for a minute
    interval: 1s
    input_series:
      - {series: 'raft_peer_contact_age_seconds{cluster="c",node="n1",peer="n3"}', values: '0+1x60 0x20'}
    alert_rule_test:
      - {eval_time: 20s, alertname: RaftMemberSilent}
      - eval_time: 40s
        alertname: RaftMemberSilent
        exp_alerts:
          - exp_labels: {cluster: c, node: n1, peer: n3, severity: warning}
            exp_annotations: {summary: "n3 of c does not answer its leader n1."}
      - {eval_time: 70s, alertname: RaftMemberSilent}
  - name: RaftClusterGone, the only target leaves and returns
    interval: 1s
    input_series:
      - {series: 'up{job="raft",cluster="c",node="n1"}', values: '1x9 stale _x150 1x20'}
    alert_rule_test:
      - {eval_time: 100s, alertname: RaftClusterGone}
      - eval_time: 140s
        alertname: RaftClusterGone
        exp_alerts:
          - exp_labels: {cluster: c, severity: critical}
            exp_annotations: {summary: "All nodes of c have left service discovery."}
      - {eval_time: 170s, alertname: RaftClusterGone}
  - name: RaftLinesDropped, one line is lost
    interval: 1s
    input_series:
      - {series: 'raftnode_dropped_lines_total{cluster="c",node="n1",output="stderr"}', values: '0x29 1x320'}
    alert_rule_test:
      - {eval_time: 20s, alertname: RaftLinesDropped}
      - eval_time: 40s
        alertname: RaftLinesDropped
        exp_alerts:
          - exp_labels: {cluster: c, node: n1, output: stderr, severity: warning}
            exp_annotations: {summary: "n1 of c drops lines of its stderr."}
      - {eval_time: 340s, alertname: RaftLinesDropped}
  - name: RaftSecondCluster, two peers have founded the cluster again
    interval: 1s
    input_series:
      - {series: 'raft_foreign_peers{cluster="c",node="n3"}', values: '0x9 2x29 0x20'}
    alert_rule_test:
      - {eval_time: 5s, alertname: RaftSecondCluster}
      - eval_time: 30s
        alertname: RaftSecondCluster
        exp_alerts:
          - exp_labels: {cluster: c, node: n3, severity: critical}
            exp_annotations: {summary: "n3 of c has met a second cluster."}
      - {eval_time: 50s, alertname: RaftSecondCluster}
  - name: RaftDiskFull, the disk is full for half a minute
    interval: 1s
    input_series:
      - {series: 'raft_disk_full{cluster="c",node="n1"}', values: '0x9 1x29 0x20'}
    alert_rule_test:
      - {eval_time: 5s, alertname: RaftDiskFull}
      - eval_time: 30s
        alertname: RaftDiskFull
        exp_alerts:
          - exp_labels: {cluster: c, node: n1, severity: critical}
            exp_annotations: {summary: "The disk of n1 in c is so full that the node refuses writes."}
      - {eval_time: 50s, alertname: RaftDiskFull}

name: split-vote
description: >
  Elections end without a winner. The leader is killed, and each node that grants a vote is cut off from the candidate before the
  reply arrives. Terms pass without a leader, and nobody votes twice in a term. When the replies arrive again, a leader is elected
  soon.
failover: 1500ms
cluster: {nodes: 5}
load: {clients: 8, keys: 8, rate: 200, request_timeout: 700ms, deadline: 3s}
timeline:
  - await: {ops: 80}
  - trigger:
      when: {kind: response, method: Raft.RequestVote, match: VoteGranted, request: PreVote != true}
      times: 6
      do:
        - partition: {groups: [$source, $target]}
          for: 300ms
    name: split
    effect: {fired: 3, lost_terms: 1, leaders: 1}
  - kill: leader
    as: L1
    name: kill
    effect: {exits: 1, lost_terms: 1, leaders: 1}
  - await: {lost_terms: 1}
    within: 4s
  - await: {elected: not L1, commits: 20}
    within: 6s
  - restart: L1
  - heal: split
  - await: {caught_up: all, ops: 40}
expect:
  ok: {get: 50, put: 30, append: 20}
  elections: {min: 1, max: 4}

name: 2b-stale-requests
part: 2B
notes: [6, 11]
description: >
  One follower lacks entries, and the leader is cut off. Only the other follower can be elected, but requests of the first one for
  votes arrive again and again. They must not reset its election timer, because it grants no vote.
cluster: {nodes: 3}
load: {clients: 6, keys: 6, rate: 150, request_timeout: 700ms, deadline: 3s}
timeline:
  - await: {ops: 30}
  - bind: leader
    as: L1
  - bind: follower
    as: F1
  - bind: all not L1 not F1
    as: F2
  - partition: {groups: [F1, rest]}
    name: behind
    effect: {hits: 1}
  - await: {ops: 40, commits: 20}
  - duplicate: {from: F1, method: Raft.RequestVote, copies: 8, delay: 1s, jitter: 1s}
    name: old-requests
    effect: {hits: 0} # with pre-vote, F1 may send none
  - drop: {from: F2, method: Raft.RequestVote} # F2 must not win before the requests of F1 arrive
    name: not-yet
    effect: {hits: 0}
  - partition: {groups: [L1, rest]}
    after: 1s # F1 campaigns meanwhile
    name: without-leader
    effect: {leaders: 1}
  - heal: behind
  - heal: not-yet
    after: 2s
  - await: {elected: F2}
    within: 8s
  - await: {ops: 20}
  - heal: old-requests
  - heal: without-leader
  - await: {caught_up: all}
expect:
  ok: {get: 10, put: 10, append: 5}

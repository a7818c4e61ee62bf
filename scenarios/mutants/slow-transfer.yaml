name: slow-transfer
description: >
  No planted bug: requests for votes that take 400 ms. A transfer of leadership succeeds, but writes are interrupted for longer
  than allowed.
cluster: {nodes: 3, flags: {election-timeout: 1500ms}}
load: {clients: 6, keys: 6, rate: 150}
timeline:
  - await: {ops: 50}
  - delay: {method: Raft.RequestVote, kind: request, delay: 400ms}
    name: late-votes
    effect: {hits: 1}
  - bind: follower
    as: F1
  - transfer: {to: F1, outage: 250ms}
  - await: {leader: F1, ops: 50}
expect:
  ok: {get: 20}
expect_fail:
  checks: [write-outage]
  saying: more than the 250ms allowed
  within: 60s

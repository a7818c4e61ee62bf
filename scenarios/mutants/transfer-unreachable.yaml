name: transfer-unreachable
description: >
  No planted bug: a transfer of leadership to a node that is cut off. The scenario expects that node to lead, and must fail.
cluster: {nodes: 3, flags: {election-timeout: 1500ms}}
load: {clients: 6, keys: 6, rate: 150}
timeline:
  - await: {ops: 50}
  - bind: follower
    as: F1
  - partition: {groups: [F1, rest]}
    name: cut
    effect: {hits: 3}
  - await: {ops: 30}
  - transfer: {to: F1, outage: 500ms}
  - await: {leader: F1}
expect:
  ok: {get: 20}
expect_fail:
  checks: [timeline]
  saying: did not transfer the leadership
  within: 60s

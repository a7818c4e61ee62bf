name: 2b-backup
part: 2B
notes: [3, 22, 23]
description: >
  Backup. The leader and one follower get many entries that the other three of five nodes do not have. Those commit other entries
  meanwhile. Afterwards the logs become equal again soon.
cluster: {nodes: 5}
load: {clients: 32, keys: 8, rate: 400, request_timeout: 500ms, deadline: 3s}
timeline:
  - await: {ops: 30}
  - bind: leader
    as: L1
  - bind: follower
    as: F1
  - pin: {node: L1, clients: 24}
  - partition: {groups: [[L1, F1], rest]}
    name: halves
    effect: {leaders: 1}
  - await: {leader: not L1 not F1, ops: 200}
  - heal: halves
  - unpin: true
  - await: {caught_up: all, ops: 50}
    within: 5s
expect:
  ok: {get: 10, put: 10, append: 5}

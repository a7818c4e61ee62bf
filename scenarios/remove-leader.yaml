name: remove-leader
description: >
  The leader is removed from the cluster under load, twice, and each time another node leads at once. A third leader is cut off
  and then removed, and does not know it when it comes back. None of the removed nodes disturbs the others.
failover: 1500ms
cluster: {nodes: 5}
load: {clients: 8, keys: 8, rate: 150, request_timeout: 700ms, deadline: 2s}
timeline:
  - await: {ops: 80}
  - bind: leader
    as: L1
  - members: {remove: L1}
    within: 3s
  - await: {not_leader: L1, elected: not L1}
    within: 1200ms
  - await: {voters: not L1, quiet: 1500ms, ops: 40}
  - bind: leader
    as: L2
  - members: {remove: L2}
    within: 3s
  - await: {not_leader: L2, elected: not L1 not L2}
    within: 1200ms
  - await: {voters: not L1 not L2, quiet: 1500ms, ops: 40}
  - bind: leader
    as: L3
  - partition: {groups: [L3, rest]}
    name: cut
    effect: {hits: 5, leaders: 1}
  - await: {elected: not L1 not L2 not L3}
    within: 5s
  - members: {remove: L3}
    within: 3s
  - await: {ops: 20, voters: not L1 not L2 not L3}
  - heal: cut
    after: 1500ms # the others no longer tell L3 that it is removed
  - await: {quiet: 2s, ops: 80, not_leader: L3}
expect:
  ok: {get: 60, put: 30, append: 20}
  elections: {min: 3, max: 4}

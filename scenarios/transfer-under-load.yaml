name: transfer-under-load
description: >
  The leader transfers leadership under load, to a named node and to one of its choice. Each time the new leader leads after one
  election, and writes are interrupted for less than an election timeout. A transfer to a node that is cut off is refused, or given up
  after an election timeout, and the old leader keeps leading.
failover: 1500ms
cluster: {nodes: 3}
load: {clients: 8, keys: 8, rate: 250}
timeline:
  - await: {ops: 100}
  - bind: follower
    as: A
  - transfer: {to: A, outage: 500ms}
    name: to-a-member
    within: 3s
  - await: {ops: 80, commits: 20}
  - transfer: {outage: 500ms}
    name: to-any
    as: B
    within: 3s
  - await: {leader: B, ops: 80, commits: 20}
  - bind: follower
    as: C
  - transfer: {to: C, outage: 500ms}
    name: to-another
    within: 3s
  - await: {leader: C, ops: 80, commits: 20}
  - bind: follower
    as: D
  - partition: {groups: [D, rest]}
    name: cut
    effect: {hits: 3}
  - await: {ops: 20}
  - transfer: {to: D, given_up: true, outage: 1500ms}
    name: in-vain
    within: 3s
  - await: {leader: C, ops: 80, commits: 20}
  - heal: cut
  - await: {leader: C, caught_up: all, commits: 10}
expect:
  ok: {get: 60, put: 30, append: 20}
  elections: {min: 3, max: 3}

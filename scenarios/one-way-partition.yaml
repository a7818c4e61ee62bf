name: one-way-partition
description: >
  The leader is cut off in one direction. First its calls reach nobody, while others can still call it. Then all packets that it
  sends are lost, its replies too. Each time another node is elected soon.
failover: 1500ms
cluster: {nodes: 3}
load: {clients: 8, keys: 8, rate: 250}
timeline:
  - await: {ops: 100}
  - bind: leader
    as: L1
  - partition: {groups: [L1, rest], one_way: call}
    name: cannot-call
    effect: {hits: 5, leaders: 1}
  - await: {elected: not L1}
    within: 6s
  - await: {ops: 60, not_leader: L1}
  - heal: cannot-call
  - await: {caught_up: all, commits: 10}
  - bind: leader
    as: L2
  - partition: {groups: [L2, rest], one_way: packets}
    name: packets-lost
    effect: {hits: 5, leaders: 1}
  - await: {elected: not L2}
    within: 6s
  - await: {ops: 60, not_leader: L2}
  - heal: packets-lost
  - await: {caught_up: all, commits: 10}
expect:
  ok: {get: 60, put: 30, append: 20}
  elections: {min: 2, max: 10}

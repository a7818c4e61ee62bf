name: 2a-re-election
part: 2A
notes: [6, 11, 13]
description: >
  ReElection. The leader is cut off and another one is elected. The old one comes back and steps down. When two of
  three nodes are cut off, the third one is never elected.
cluster: {nodes: 3}
load: {off: true}
timeline:
  - bind: leader
    as: L1
  - partition: {groups: [L1, rest]}
    name: first
    effect: {leaders: 1}
  - await: {leader: not L1}
    within: 5s
  - heal: first
  - bind: leader
    as: L2
    after: 2s # an election that the old leader has caused is over
  - partition: {groups: [L2, 1 all not L2, rest]}
    name: two-of-three
    effect: {hits: 1}
  - await: {not_leader: all not L2}
    after: 2s
  - heal: two-of-three
  - await: {leader: any}
    after: 1s
    within: 5s
expect:
  elections: {min: 1}

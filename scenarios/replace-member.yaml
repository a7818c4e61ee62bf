name: replace-member
description: >
  A follower loses its disk and is replaced by a new node under load. The old node refuses to start with an empty disk and says
  what to do. The leader is killed during the change, and the next leader completes it. Then the old node joins again under its
  old name, and survives a power loss.
failover: 1500ms
cluster: {nodes: 5, spares: 1}
load: {clients: 8, keys: 8, rate: 150}
timeline:
  - await: {ops: 60, caught_up: all}
  - power: follower
    as: F1
    name: lost-disk
    effect: {exits: 1}
  - wipe: F1
  - await: {ops: 20}
  - restart: F1
  - await: {exited: {of: F1, saying: start this node with --join}}
  - start: n6
  - partition: {groups: [n6, rest]} # n6 cannot catch up, so the change stays open
    name: hold
    effect: {hits: 2}
  - members: {add: n6, remove: F1, begin: true}
  - await: {ops: 40}
  - kill: leader
    as: L1
    name: kill
    effect: {exits: 1, leaders: 1}
  - await: {elected: not L1, ops: 40}
  - heal: hold
  - await: {voters: not F1, ops: 40}
  - restart: L1
  - await: {caught_up: not F1, voters: not F1}
    within: 6s
  - wipe: F1
  - start: F1
  - members: {add: F1}
    within: 6s
  - await: {caught_up: all, voters: all, ops: 40}
  - power: F1
    name: power
    effect: {exits: 1}
  - restart: F1
  - await: {caught_up: all, voters: all, ops: 20}
expect:
  ok: {get: 60, put: 30, append: 20}
  elections: {min: 1, max: 4}

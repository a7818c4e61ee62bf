name: second-cluster-mixes
description: >
  Two founders that have lost their disks go on after they have reached the third. They found a second cluster, whose leader
  has only the votes of wiped nodes.
cluster: {nodes: 3, spares: 2, mutant: second-cluster-mixes}
load: {clients: 4, keys: 4, rate: 100, request_timeout: 500ms}
timeline:
  - start: [n4, n5]
  - members: {add: [n4, n5]}
  - await: {ops: 30, caught_up: all}
  - kill: [n1, n2]
    effect: {exits: 2}
  - wipe: [n1, n2]
  - drop: {to: [n1, n2], from: [n3, n4, n5]} # so that only a reply can tell them
    name: unheard
    effect: {hits: 0} # the partitions can lose all of them
  - partition: {groups: [n1, n2]}
    name: apart
    effect: {hits: 0}
  - partition: {groups: [[n1, n2], n3]}
    name: starting
    effect: {hits: 0}
  - restart: [n1, n2]
  - await: {campaigning: [n1, n2]}
  - heal: starting
  - await: {campaigning: [n1, n2]}
  - heal: apart
  - await: {printed: {of: [n1, n2], line: "leader, was candidate"}}
expect:
  ok: {get: 5}
expect_fail:
  checks: [membership]
  within: 60s

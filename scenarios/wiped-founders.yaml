name: wiped-founders
description: >
  A cluster has grown to five. Two of its three founders lose their disks and start with their first flags, so they could found it again.
  They must stop when they reach the third founder, and the cluster must go on.
cluster: {nodes: 3, spares: 2}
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
  - await: {exited: {of: [n1, n2], saying: different data directory}}
  - heal: all
  - members: {remove: [n1, n2]}
  - await: {ops: 20}
expect:
  ok: {get: 10, put: 5}

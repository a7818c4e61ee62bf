name: slow-disk
description: Each sync of one node takes 100 ms longer. Clients are still served, and the node catches up when its disk is fast again.
failover: 1500ms
load: {clients: 8, keys: 8, rate: 150, request_timeout: 2s}
timeline:
  - await: {ops: 50}
  - disk: {of: 1 all, slow: 100ms}
    name: slow
    effect: {hits: 3}
  - await: {ops: 150}
    within: 20s
  - heal: slow
  - await: {ops: 50}
expect:
  ok: {get: 60, put: 30, append: 20}

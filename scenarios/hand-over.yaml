name: hand-over
description: >
  The leader transfers the leadership under load, five times. No acknowledged write is lost, and no old leader answers a stale read.
failover: 1500ms
cluster: {nodes: 3}
load: {clients: 8, keys: 8, rate: 200, request_timeout: 700ms}
timeline:
  - await: {ops: 60}
  - repeat:
      times: 5
      steps:
        - transfer: {to: follower}
        - await: {ops: 50}
expect:
  ok: {get: 60, put: 30, append: 20}
  elections: {min: 5}

name: lost-messages
description: >
  A fifth of the messages between nodes is lost, and the others arrive up to 60 ms late and overtake each other. Clients are still
  served.
failover: 1500ms
load: {clients: 8, keys: 8, rate: 100, request_timeout: 1s, deadline: 3s}
timeline:
  - await: {ops: 50}
  - drop: {probability: 0.2}
    name: lost
    effect: {hits: 5}
  - delay: {delay: 30ms, jitter: 30ms}
    name: late
    effect: {hits: 10}
  - await: {ops: 150}
    after: 3s
    within: 40s
  - heal: all
  - await: {ops: 50}
expect:
  ok: {get: 40, put: 20, append: 15}

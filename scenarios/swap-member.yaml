name: swap-member
description: >
  A follower loses its disk, is removed, and a new node takes its place under load. Then the leader is killed, so that every commit
  needs the new node.
failover: 1500ms
cluster: {nodes: 3, spares: 1}
load: {clients: 8, keys: 8, rate: 200, request_timeout: 700ms}
timeline:
  - await: {ops: 80, caught_up: all}
  - kill: follower
    as: F1
    effect: {exits: 1}
  - wipe: F1
  - members: {remove: F1}
  - await: {ops: 40}
  - start: n4
  - members: {add: n4}
  - await: {caught_up: all, ops: 40}
  - kill: leader
    as: L1
    effect: {exits: 1}
  - await: {elected: not L1, commits: 20, ops: 80}
  - restart: L1
  - await: {caught_up: all}
expect:
  ok: {get: 60, put: 30, append: 20}

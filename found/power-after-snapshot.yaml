name: power-after-snapshot
description: >
  A member falls behind, gets a snapshot, and loses power just after it has put the snapshot in place. The others restart first, so that
  they no longer have the old entries in memory. Nobody writes meanwhile, because a log that grows would save the member's rename.
cluster: {snapshots: 50}
load: {clients: 4, keys: 16, rate: 40, mix: {put: 70, get: 30}}
timeline:
  - await: {ops: 20}
  - kill: follower
    name: away
    as: F
  - await: {ops: 120}
  - kill: all not F
    name: restart
  - heal: restart
  - await: {ops: 5}
  - pin: {node: leader, clients: 4, reads: true}
  - heal: away
  - await: {caught_up: F}
  - power: F
    name: outage
    after: 300ms
  - heal: outage
  - unpin: true
  - await: {ops: 40}
expect:
  ok: {put: 50}

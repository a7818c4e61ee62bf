name: status-after-removal
description: A hunt drew this plan. The leader removes itself, while the harness goes on asking it for its status.
cluster: {spares: 1, snapshots: 20, vary: [frequent-compaction, small-batches]}
load: {clients: 16, keys: 1, rate: 400, request_timeout: 1.2s, deadline: 7.2s, workload: counter}
timeline:
  - failpoint:
      of: all
      call: remove
      file: member/wal.tmp/*-*.wal
      after: true
      during: first-start
      then: power
      keep: [torn, zeros]
    name: first-start
  - await: {ops: 10}
  - start: n4
  - members: {add: n4}
  - await: {ops: 20}
    within: 6s
  - bind: leader
    as: N2
    within: 7s
  - toxic: {of: N2, type: latency, attributes: {jitter: 0, latency: 1193}}
    name: toxic-2
    within: 7s
  - await: {ops: 5}
    within: 6s
  - heal: toxic-2
    after: 450ms
  - await: {ops: 5}
    within: 9s
  - members: {remove: leader}
  - bind: follower
    as: N5
    after: 481ms
    within: 7s
  - toxic: {of: N5, type: latency, attributes: {jitter: 0, latency: 90}}
    name: toxic-5
    within: 7s
  - heal: toxic-5
    after: 1.386s
  - await: {ops: 60}
    within: 6s
  - bind: all
    as: N6
    within: 7s
  - toxic: {of: N6, type: latency, attributes: {jitter: 0, latency: 1355}}
    name: toxic-6
    within: 7s
  - await: {ops: 60}
    within: 6s
  - heal: toxic-6
    after: 450ms
  - await: {ops: 5}
    within: 9s
best_effort: true
expect: {ok: {increment: 1}}

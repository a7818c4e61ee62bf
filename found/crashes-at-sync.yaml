name: crashes-at-sync
description: >
  A member of etcd falls behind, and is killed while it catches up, just after it has synced its database. A member that saves what it has
  applied apart from how far it has applied the log forgets or repeats an entry.
load: {clients: 64, keys: 64, rate: 0, mix: {put: 90, get: 10}}
timeline:
  - repeat:
      times: 20
      steps:
        - await: {caught_up: all}
        - pause: follower
          as: F
        - await: {ops: 400}
        - resume: F
        - failpoint: {of: F, call: sync, file: member/snap/db, nth: 4, after: true}
          name: crash
        - heal: crash
  - await: {ops: 200}
expect:
  ok: {put: 400}

name: zeros-in-sync
description: The power fails during a sync, and leaves the last write torn or as zeros. The server must start again.
load:
  clients: 1
  keys: 16
  rate: 200
  mix: {append: 20, cas: 10, get: 40, put: 25}
  request_timeout: 1.5s
  deadline: 1.5s
  workload: kv
timeline:
  - repeat:
      for: 1.8s
      steps:
        - await: {ops: 10}
        - power:
            of: 1 all
            keep: [torn, zeros]
            in_sync: true
            hang: 191ms
          name: power-1
          within: 4s
        - heal: power-1
          after: 196ms
        - await: {ops: 20}
          within: 4.5s
        - await: {ops: 60}
          within: 4.5s
best_effort: true
expect: {ok: {get: 1}}

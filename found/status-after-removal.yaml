name: status-after-removal
description: The leader removes itself, while the harness goes on asking it for its status.
cluster: {spares: 1}
load: {clients: 16, keys: 1, rate: 400, workload: counter}
timeline:
  - await: {ops: 10}
  - start: n4
  - members: {add: n4}
  - await: {ops: 20}
  - members: {remove: leader}
  - await: {ops: 20}
    after: 2s
expect: {ok: {increment: 1}}

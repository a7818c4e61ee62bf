name: status-after-removal
description: The leader removes itself from the cluster, while the harness goes on asking every member for its status.
load: {clients: 4, rate: 50}
timeline:
  - await: {ops: 300}
  - members: {remove: leader}
  - await: {ops: 50}
expect:
  ok: {put: 10}

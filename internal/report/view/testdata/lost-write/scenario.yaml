name: lost-write
description: All nodes lose their power, and with it a write that they had acknowledged.
cluster: {nodes: 3, mutant: ack-before-fsync}
load: {clients: 2, rate: 10}
timeline:
  - power: all
expect:
  ok: {put: 1}
expect_fail:
  checks: [durability]

name: clock-ends-lease
description: All wall clocks jump forward by a minute, three times, while clients hold locks. No lease may end early.
failover: 1500ms
load: {workload: lock, clients: 8, keys: 8, rate: 400}
timeline:
  - await: {ops: 600}
  - clock: {nodes: all, forward: 1m}
  - await: {ops: 400}
  - clock: {nodes: all, forward: 1m}
  - await: {ops: 400}
  - clock: {nodes: all, forward: 1m}
  - await: {ops: 200}
expect:
  ok: {acquire: 100}

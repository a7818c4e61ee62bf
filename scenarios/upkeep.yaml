name: upkeep
description: >
  The system's own actions, such as a snapshot or a compaction, run on every node under load. Then all nodes are killed and restarted.
  Every acknowledged write is there at the end.
failover: 1500ms
load: {clients: 8, keys: 8, rate: 200, request_timeout: 700ms}
timeline:
  - await: {ops: 80}
  - act: {on: all}
  - await: {ops: 80}
  - act: {on: all}
  - kill: all
    effect: {exits: 1}
  - restart: all
  - await: {ops: 80}
expect:
  ok: {get: 60, put: 30, append: 20}

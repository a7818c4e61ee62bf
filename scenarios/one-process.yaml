name: one-process
description: >
  Single processes of nodes fail while the other processes go on. A main process is killed, the further processes of a node are paused,
  and those of all nodes are killed. Every acknowledged write is there at the end.
failover: 1500ms
load: {clients: 8, keys: 8, rate: 200, request_timeout: 700ms}
timeline:
  - await: {ops: 100}
  - kill: 1 all
    process: main
    as: A
    effect: {exits: 1}
  - restart: A
    process: main
    after: 2s
  - await: {ops: 50}
  - pause: 1 all
    process: others
    as: B
    effect: {stops: 1}
  - resume: B
    process: others
    after: 2s
  - await: {ops: 50}
  - {checkpoint: true, skip_final_checks: true, if: services} # the next restart would mend a service that has not reconnected
  - kill: all
    process: others
    effect: {exits: 1}
  - restart: all
    process: others
    after: 1s
  - await: {ops: 100}
expect:
  ok: {get: 60, put: 30, append: 20}

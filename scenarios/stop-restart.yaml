name: stop-restart
description: >
  Nodes are stopped with SIGTERM and restarted under load, as for an upgrade: first one, then all at the same time. Every acknowledged
  write is there at the end.
failover: 1500ms
load: {clients: 8, keys: 8, rate: 200, request_timeout: 700ms}
timeline:
  - await: {ops: 100}
  - stop: 1 all
    as: A
    effect: {exits: 1}
  - restart: A
  - await: {ops: 80}
  - {checkpoint: true, skip_final_checks: true, if: services} # the next restart would mend a service that has not reconnected
  - stop: all
    effect: {exits: 1}
  - restart: all
  - await: {ops: 100}
expect:
  ok: {get: 60, put: 30, append: 20}

name: kill-restart
description: >
  Nodes are killed and restarted under load, first one after the other, then all at the same time. Every acknowledged write is there
  at the end.
failover: 1500ms
load: {clients: 8, keys: 8, rate: 200}
timeline:
  - await: {ops: 100}
  - kill: 1 all
    as: A
    name: first
    effect: {exits: 1}
  - restart: A
  - await: {ops: 50}
  - {checkpoint: true, skip_final_checks: true, if: services} # the next restart would mend a service that has not reconnected
  - kill: 1 all
    as: B
    name: second
    effect: {exits: 1}
  - restart: B
  - await: {ops: 50}
  - {checkpoint: true, skip_final_checks: true, if: services}
  - kill: all
    name: everywhere
    effect: {exits: 1}
  - restart: all
  - await: {ops: 100}
expect:
  ok: {get: 60, put: 30, append: 20}

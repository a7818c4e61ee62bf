name: power-loss
description: >
  One node loses power under load, then all of them at the same time, again and again and in the middle of a sync. What they had not
  synced is gone, or survives in part, but every acknowledged write is there at the end.
failover: 1500ms
load: {clients: 8, keys: 8, rate: 200}
timeline:
  - await: {ops: 100}
  - power: {of: 1 all, in_sync: true}
    as: A
    name: one
    effect: {exits: 1}
  - restart: A
  - await: {ops: 40}
  - {checkpoint: true, skip_final_checks: true, if: services} # the next restart would mend a service that has not reconnected
  - repeat:
      times: 3
      steps:
        - power: {of: all, in_sync: true}
          name: everywhere
          effect: {exits: 1}
        - restart: all
        - await: {ops: 60}
  - power: {of: all, in_sync: true, keep: reordered}
    name: reordered
    effect: {exits: 1}
  - restart: all
  - await: {ops: 40}
  - power: {of: all, in_sync: true, keep: [prefix, torn]}
    name: partly
    effect: {exits: 1}
  - restart: all
  - await: {ops: 60}
expect:
  ok: {get: 60, put: 30, append: 20}

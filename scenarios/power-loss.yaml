name: power-loss
description: >
  One node loses power under load, then all of them at the same time. What they had not synced to disk is gone, but every
  acknowledged write is there at the end.
failover: 1500ms
load: {clients: 8, keys: 8, rate: 200}
timeline:
  - await: {ops: 100}
  - power: 1 all
    as: A
    name: one
    effect: {exits: 1}
  - restart: A
  - await: {ops: 50}
  - power: all
    name: everywhere
    effect: {exits: 1}
  - restart: all
  - await: {ops: 100}
expect:
  ok: {get: 60, put: 30, append: 20}

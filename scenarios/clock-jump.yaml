name: clock-jump
description: >
  Wall clocks jump under load: one node's two hours forward, that of all nodes a day back, then one node's forward again. Nothing that
  was acknowledged may be lost or repeated. An application gets jumps of seconds, unless it says `survives: [long_jumps]`.
failover: 1500ms
load: {clients: 8, keys: 8, rate: 200}
timeline:
  - await: {ops: 100}
  - clock: {nodes: 1 all, forward: 2h}
    effect: {readers: 1}
    if: survives.long_jumps
  - clock: {nodes: 1 all, forward: 10s}
    effect: {readers: 1}
    if: only_short_jumps
  - await: {ops: 100}
  - clock: {nodes: all, back: 24h}
    effect: {readers: 1}
    if: survives.long_jumps
  - clock: {nodes: all, back: 30s}
    effect: {readers: 1}
    if: only_short_jumps
  - await: {ops: 100}
  - kill: 1 all
    as: A
    name: kill
    effect: {exits: 1}
  - restart: A
  - clock: {nodes: 1 all, forward: 72h}
    effect: {readers: 1}
    if: survives.long_jumps
  - clock: {nodes: 1 all, forward: 10s}
    effect: {readers: 1}
    if: only_short_jumps
  - await: {ops: 100}
expect:
  ok: {get: 60, put: 30, append: 20}

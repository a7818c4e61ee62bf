name: pause-resume
description: >
  Nodes stop for longer than a failover and continue, as after a long garbage collection or on an overloaded machine. First a single one stops,
  then all do. None may act on what it knew before.
failover: 1500ms
load: {clients: 8, keys: 8, rate: 200, request_timeout: 700ms}
timeline:
  - await: {ops: 100}
  - pause: 1 all
    as: A
    name: first
    effect: {stops: 1}
  - resume: A
    after: 2s
  - await: {ops: 50}
  - pause: 1 all
    as: B
    name: second
    effect: {stops: 1}
  - resume: B
    after: 2s
  - await: {ops: 50}
  - pause: all
    name: everywhere
    effect: {stops: 1}
  - resume: all
    after: 2s
  - await: {ops: 50}
expect:
  ok: {get: 60, put: 30, append: 20}

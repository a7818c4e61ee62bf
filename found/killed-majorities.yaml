name: killed-majorities
description: Majorities are killed and restarted several times. A hunt drew this with power losses and a slow disk, which are not needed
load: {clients: 8, keys: 2, request_timeout: 4s, deadline: 24s, workload: kv}
timeline:
  - await: {ops: 10}
  - kill: majority
    name: kill-2
    as: N2
    within: 21s
  - heal: kill-2
    after: 981ms
  - await: {ops: 20}
    within: 30s
  - kill: 1 all
    name: kill-3
    as: N3
    within: 21s
  - kill: majority
    name: kill-4
    as: N4
    after: 1.096s
    within: 21s
  - heal: kill-3
    within: 21s
  - heal: kill-4
    after: 3.682s
  - await: {ops: 20}
    within: 30s
  - kill: majority
    name: kill-5
    as: N5
    within: 21s
  - heal: kill-5
  - await: {ops: 60}
    within: 30s
  - kill: majority
    name: kill-6
    as: N6
    within: 21s
  - heal: kill-6
    after: 3.92s
best_effort: true
expect: {ok: {get: 1}}

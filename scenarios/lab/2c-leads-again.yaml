name: 2c-leads-again
part: 2C
notes: [10, 11]
description: >
  One follower lacks entries, and the other one is killed. When the first one comes back with a higher term, the leader steps down and
  is elected a second time. Nobody writes, so only its heartbeats keep it the leader.
cluster: {nodes: 3}
load: {clients: 6, keys: 6, rate: 150, request_timeout: 700ms, deadline: 3s}
timeline:
  - await: {ops: 30}
  - bind: leader
    as: L
  - bind: follower
    as: F
  - partition: {groups: [F, rest]}
    name: behind
    effect: {hits: 1}
  - await: {ops: 40, commits: 20}
  - load: drain
  - kill: all not L not F
    as: Other
    name: other
    effect: {exits: 1}
    after: 1500ms # F campaigns meanwhile
  - heal: behind
  - load: resume
    after: 7s
  - await: {ops: 20}
  - restart: Other
  - await: {caught_up: all}
expect:
  elections: {max: 4}
  ok: {get: 10, put: 10, append: 5}

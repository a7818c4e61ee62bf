name: partition-minority
description: >
  Two followers of five are cut off from the others and from each other. The majority continues. The two campaign in vain, and
  catch up when they come back. They do not disturb a leader that is promised to be stable.
failover: 1500ms
cluster: {nodes: 5}
load: {clients: 8, keys: 8, rate: 200}
timeline:
  - await: {ops: 100}
  - bind: follower
    as: A
  - bind: follower not A
    as: B
  - partition: {groups: [A, B, rest]}
    name: cut
    effect: {hits: 20}
  - await: {campaigning: [A, B]}
    if: events
  - await: {ops: 150, commits: 40}
    at: 2500ms
  - heal: cut
  - await: {caught_up: all, commits: 10}
    within: 6s
expect:
  ok: {get: 60, put: 30, append: 20}
  elections: {max: 3}

name: not-quiet
description: >
  No planted bug: nodes without pre-vote. A removed node that does not know of its removal comes back and starts one term after
  the other. The scenario expects that no term begins, and must fail.
cluster: {nodes: 4, flags: {pre-vote: false, election-timeout: 1500ms}}
load: {clients: 6, keys: 6, rate: 150}
timeline:
  - await: {ops: 50}
  - bind: follower
    as: F1
  - partition: {groups: [F1, rest]}
    name: cut
    effect: {hits: 3}
  - members: {remove: F1}
  - await: {voters: not F1, ops: 40}
  - heal: cut
    after: 3100ms # the others no longer tell F1 that it is removed
  - await: {quiet: 6s}
expect:
  ok: {get: 20}
expect_fail:
  checks: [timeline]
  saying: no election was expected
  within: 60s

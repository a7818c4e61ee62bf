name: capitals
description: roles and nodes are in lower case
timeline:
  - kill: LEADER # want 4:5: timeline 1 kill: write leader in lower case
  - kill: N2 # want 5:5: timeline 2 kill: write n2 in lower case
  - kill: L1 # want 6:5: timeline 3 kill: no earlier step has `as: L1`
expect: {ok: {get: 1}}

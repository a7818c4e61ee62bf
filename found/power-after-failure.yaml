name: power-after-failure
description: All files are on disk. Then one node fails, and when the others have noticed it, all lose power.
cluster: {nodes: 6}
load: {clients: 2, keys: 4, rate: 50}
timeline:
  - await: {ops: 50}
  - sync: all
    after: 2s
  - kill: n5
  - power: all
    after: 4s
  - restart: all
  - await: {ops: 10}
expect: {ok: {get: 5}}

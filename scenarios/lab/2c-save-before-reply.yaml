name: 2c-save-before-reply
part: 2C
notes: [1, 4]
description: >
  Both followers lose power while they wait for their disks, and then the leader. The followers alone come back. If they have
  acknowledged the last entries, one of them must have these on its disk.
cluster: {nodes: 3}
load: {clients: 16, keys: 8, rate: 200, request_timeout: 1s, deadline: 3s}
timeline:
  - await: {ops: 30}
  - bind: leader
    as: L
  - bind: followers
    as: F
  - power: {of: F, in_sync: true, hang: 400ms}
    name: followers
    effect: {exits: 2}
  - power: L
    name: leader
    effect: {exits: 1}
  - restart: F
  - await: {elected: F}
    within: 8s
  - await: {ops: 30}
  - restart: L
  - await: {ops: 30, caught_up: all}
expect:
  ok: {get: 10, put: 10, append: 5}

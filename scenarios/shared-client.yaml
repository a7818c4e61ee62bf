name: shared-client
description: >
  All clients share one value of raftnode's Go client. Some of them cancel their writes, write too much, use a closed session, or read
  17 MiB. Meanwhile a follower hangs, and then the leader is killed. No write whose error says "no effect" takes effect.
cluster: {nodes: 3, flags: {max-value-bytes: 17MiB, max-frame-bytes: 18MiB}}
load: {shared_client: true, clients: 12, keys: 6, rate: 200, request_timeout: 2s, mix: {get: 30, put: 20, append: 40, cas: 10}}
timeline:
  - await: {ops: 60}
  - delay: {method: Raft.AppendEntries, delay: 10ms} # writes are under way at any moment
    name: slow
    effect: {hits: 10}
  - await: {ops: 100}
  - pause: follower
    as: F
    name: hang
    effect: {stops: 1}
  - await: {ops: 100}
  - resume: F
  - await: {caught_up: all}
  - kill: leader
    as: L1
    name: kill
    effect: {exits: 1, leaders: 1}
  - await: {elected: not L1, ops: 60}
  - restart: L1
  - heal: all
  - await: {caught_up: all}
expect:
  ok: {get: 50, put: 25, append: 50}

name: damaged-minority
description: Bits flip in the messages of two of five servers, and then two of the others are killed, so that a damaged one is likely to lead
load: {clients: 8, keys: 2, rate: 200, request_timeout: 2s, deadline: 4s, workload: kv}
timeline:
  - await: {ops: 200}
  - stop: minority
    as: A
  - damage: {of: A, files: "jetstream/$G/streams/whitewater/msgs/*.blk", bits: 8}
  - restart: A
  - await: {ops: 100}
    within: 40s
  - bind: 1 all not A
    as: B
  - kill: all not A
  - restart: B
  - await: {ops: 100}
    within: 40s
expect: {ok: {get: 1}}

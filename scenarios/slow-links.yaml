name: slow-links
description: >
  All messages between nodes arrive 50 ms late, and those above a few hundred bytes in pieces. Clients are still served.
failover: 1500ms
load: {clients: 8, keys: 8, rate: 100, request_timeout: 2s}
timeline:
  - await: {ops: 50}
  - toxic: {of: all, type: latency, attributes: {latency: 50, jitter: 20}}
    name: late
    effect: {hits: 2}
  - toxic: {of: all, type: slicer, attributes: {average_size: 200, size_variation: 100, delay: 10}}
    name: sliced
    effect: {hits: 2}
  - await: {ops: 150}
    within: 20s
  - heal: all
  - await: {ops: 50}
expect:
  ok: {get: 40, put: 20, append: 15}

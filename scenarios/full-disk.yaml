name: full-disk
description: >
  The disks of a minority get full. These nodes may stop, but the others still serve clients. With space again, those that have exited are
  started, and all catch up.
failover: 1500ms
load: {clients: 8, keys: 8, rate: 200}
timeline:
  - await: {ops: 50}
  - disk: {of: minority, space: 0}
    name: full
    effect: {hits: 1}
    if: copies
  - await: {ops: 200}
    within: 20s
    if: [elections, copies] # a fixed leader may be hit, and then need not serve
  - heal: full
    if: [elections, copies]
  - heal: full
    if: fixed_leader
    after: 2s
  - disk: {of: 1 all, space: 0} # of services, one node with data, which clients may need
    name: one-full
    effect: {hits: 1}
    if: services
  - heal: one-full
    if: services
    after: 2s
  - await: {ops: 50}
expect:
  ok: {get: 60, put: 30, append: 20}

name: crash-in-first-start
description: A single member is killed in its first start, when it has made its log and not yet written the members into it.
cluster: {vary: [one-node]}
load: {clients: 1}
timeline:
  - failpoint: {of: n1, call: rename, file: member/wal, after: true, during: first-start}
  - await: {ops: 10}
expect:
  ok: {put: 1}

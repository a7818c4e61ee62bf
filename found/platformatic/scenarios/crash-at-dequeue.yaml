name: crash-at-dequeue
description: The worker is killed when Redis hands it a job.
needs: tests
timeline:
  - await: {ops: 10}
  # Three times, because the job of one kill may not have been acknowledged yet.
  - request: {from: api, to: db, name: "BLMOVE jq:queue", finds: something, then: kill-caller, for: 300ms}
  - await: {ops: 10}
  - request: {from: api, to: db, name: "BLMOVE jq:queue", finds: something, then: kill-caller, for: 300ms}
  - await: {ops: 10}
  - request: {from: api, to: db, name: "BLMOVE jq:queue", finds: something, then: kill-caller, for: 300ms}
  - await: {ops: 10}

name: crash
description: The database and the worker are killed while the worker has a job.
needs: tests
timeline:
  - await: {ops: 10}
  - request: {from: worker, to: db, name: "UPDATE minion_jobs FOR UPDATE SKIP LOCKED", finds: something, then: pause-caller}
  - {kill: worker, after: 1s}
  - kill: db
  - restart: db
  - restart: worker

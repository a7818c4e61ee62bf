name: aborted-event
description: The database aborts two transactions while Unleash stores their events.
needs: tests
timeline:
  - await: {ops: 5}
  - request: {from: api, to: db, name: INSERT INTO events, needs_lock: true, then: abort, for: 8s, times: 2}
  - await: {ops: 5}

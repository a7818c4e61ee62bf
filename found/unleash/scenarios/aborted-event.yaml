name: aborted-event
description: The database aborts two transactions while Unleash stores their events.
needs: tests
load: {template: create}
timeline:
  - await: {ops: 5}
  - request: {from: api, to: db, name: INSERT INTO events, needs_lock: true, then: abort, for: 8s, times: 2}
  - await: {ops: 5}

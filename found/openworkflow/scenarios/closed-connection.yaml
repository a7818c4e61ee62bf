name: closed-connection
description: The database closes a connection before it has read the start of a step.
needs: tests
timeline:
  - await: {ops: 10}
  - request: {from: api, to: db, name: "INSERT INTO openworkflow.step_attempts*", then: close}
  - await: {ops: 10}

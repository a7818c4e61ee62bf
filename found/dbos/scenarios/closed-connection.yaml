name: closed-connection
description: The database closes a connection before it has read the result of a step.
needs: tests
timeline:
  - await: {ops: 10}
  - request: {from: api, to: db, name: "INSERT INTO dbos.operation_outputs*", then: close}
  - await: {ops: 10}

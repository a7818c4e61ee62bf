name: lost-commit
description: The reply to the commit of a dequeue is lost.
needs: tests
timeline:
  - await: {ops: 10}
  - request: {from: api, to: db, name: "COMMIT after UPDATE dbos.workflow_status", then: lose-reply}
  - await: {ops: 10}

name: lost-reply
description: A connection is reset while the worker waits for a task.
needs: tests
timeline:
  - request: {from: worker, to: db, name: XREADGROUP*, then: lose-reply}

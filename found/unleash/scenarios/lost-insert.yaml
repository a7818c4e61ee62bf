name: lost-insert
description: The connection to the database is reset while Unleash notes the stage of a new flag.
needs: tests
load: {template: create}
timeline:
  - request: {from: api, to: db, name: INSERT INTO feature_lifecycles, then: lose}
  - await: {ops: 5}

name: lost-delete
description: The connection to the database is reset while Unleash removes a tag from a flag.
needs: tests
load: {template: untag}
timeline:
  - await: {ops: 5}
  - request: {from: api, to: db, name: DELETE FROM feature_tag*, then: lose}
  - await: {ops: 5}

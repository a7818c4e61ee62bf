name: lost-delete
description: The connection to the database is reset while Hydra revokes a token.
needs: tests
timeline:
  - request: {from: api, to: db, name: DELETE FROM hydra_oauth2_access*, then: lose}
  - await: {ops: 10}

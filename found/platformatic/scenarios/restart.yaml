name: restart
description: Redis is stopped cleanly, and started again.
needs: tests
timeline:
  - await: {ops: 10}
  - {load: drain, name: rest}
  - {stop: db, after: 1s}
  - restart: db
  - {load: resume, name: go-on}

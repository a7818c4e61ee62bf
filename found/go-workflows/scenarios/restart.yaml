name: restart
description: Redis stops cleanly while no workflow runs, and starts again.
needs: tests
timeline:
  - await: {ops: 10}
  - {load: drain, name: rest}
  - stop: db
  - restart: db
  - {load: resume, name: go-on}
  - await: {ops: 10}

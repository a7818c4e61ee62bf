name: late-crash
description: A worker that is older than a minute is killed after it has marked a job as processing.
needs: tests
timeline:
  - await: {ops: 10}
  - {load: drain, name: rest}
  - {load: resume, name: go-on, after: 61s}
  - request: {from: api, to: db, name: "HSET jq:jobs", then: kill-caller}
  - await: {ops: 10}

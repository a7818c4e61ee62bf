name: openworkflow
description: Workflows on OpenWorkflow. make found-openworkflow installs its packages.
path: ["/usr/lib/postgresql/*/bin"]
recovery: 45s # a lease lasts 30 s
tests: tests
roles:
  db:
    ordinary_user: true
    init:
      - run: [initdb, -D, "${data}/pg", --username=postgres, --no-locale, --wal-segsize=1, --no-sync]
    files: {pg_hba.conf: host all all all trust}
    command: [postgres, -D, "${data}/pg", -h, "${host}", -k, "", "--hba_file=${dir}/pg_hba.conf", --shared_buffers=16MB,
              --dynamic_shared_memory_type=sysv]
    ports: {sql: 5432}
    ready: {run: [pg_isready, -h, "${host}", -U, postgres], within: 1m}
    stop_signal: SIGINT
  api:
    command: [node, "${here}/app.js"]
    ports: {http: 3000}
    data: false
    restart: always
    depends_on: {db: healthy}

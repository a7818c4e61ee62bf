name: unleash
description: Unleash on PostgreSQL. make found-unleash installs it.
path: ["/usr/lib/postgresql/*/bin"]
recovery: 10s
tests: tests
env:
  DATABASE_URL: postgres://postgres@db/postgres
  DATABASE_SSL: "false"
  INIT_ADMIN_API_TOKENS: "*:*.only-an-example"
  LOG_LEVEL: warn
  CHECK_VERSION: "false"
  SEND_TELEMETRY: "false"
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
    command: [node, "${here}/node_modules/unleash-server/dist/server.js"]
    ports: {http: 4242}
    ready: {within: 2m}
    data: false
    depends_on: {db: healthy}

name: dbos-ts
description: A queue of workflows on DBOS Transact for TypeScript. make found-dbos-ts installs its packages.
path: ["/usr/lib/postgresql/*/bin"]
recovery: 10s
tests: ../dbos/tests
env: {DATABASE_URL: "postgres://postgres@db/postgres?sslmode=disable"}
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

name: dbos
description: A queue of workflows on DBOS Transact for Go. make found-dbos builds its program.
path: ["/usr/lib/postgresql/*/bin"]
recovery: 10s
tests: tests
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
    command: [found-dbos]
    ports: {http: 3000}
    data: false
    restart: always
    depends_on: {db: healthy}

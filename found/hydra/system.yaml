name: hydra
description: Ory Hydra on PostgreSQL. PATH must have hydra.
path: ["/usr/lib/postgresql/*/bin"]
recovery: 10s
tests: tests
env:
  DSN: postgres://postgres@db/postgres?sslmode=disable
  SECRETS_SYSTEM: only-for-this-example
  URLS_SELF_ISSUER: http://api:4444
  SQA_OPT_OUT: "true"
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
  migrate:
    command: [hydra, migrate, sql, --read-from-env, --yes]
    once: true
    depends_on: {db: healthy}
  api:
    command: [hydra, serve, all, --dev]
    ports: {public: 4444, admin: 4445}
    data: false
    depends_on: {migrate: completed}

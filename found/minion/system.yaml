name: minion
description: A queue of jobs on Minion. It needs the Perl modules Minion and Mojo::Pg.
path: ["/usr/lib/postgresql/*/bin"]
recovery: 30s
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
    command: [perl, "${here}/app.pl", daemon, -m, production, -l, "http://${host}:3000"]
    ports: {http: 3000}
    data: false
    restart: always
    depends_on: {db: healthy}
  worker:
    command: [perl, "${here}/app.pl", minion, worker, -m, production, --repair-interval, "5", --heartbeat-interval, "2"] # by default, 6 hours and 5 minutes
    data: false
    restart: always
    depends_on: {db: healthy}

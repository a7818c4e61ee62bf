name: servers
path: ["/usr/lib/postgresql/*/bin", /usr/sbin]
recovery: 60s
roles:
  postgres:
    ordinary_user: true
    init: [{run: [initdb, -D, "${data}/pg", --username=postgres, --no-locale, --wal-segsize=1, --no-sync]}]
    files: {pg_hba.conf: host all all all trust}
    command: [postgres, -D, "${data}/pg", -h, "${host}", -k, "", "--hba_file=${dir}/pg_hba.conf", --shared_buffers=16MB, --dynamic_shared_memory_type=sysv]
    ports: {sql: 5432}
    ready: {output: ready to accept connections}
  mariadb:
    command: [mariadbd, --no-defaults, "--datadir=${data}", --socket=s, --user=root, --skip-grant-tables, --skip-name-resolve, --innodb-log-file-size=8M]
    ports: {sql: 3306}
    ready: {output: ready for connections}
  redis:
    command: [redis-server, --protected-mode, "no", --save, ""]
    ports: {resp: 6379}
  etcd:
    command: [etcd, "--data-dir=${data}", "--listen-client-urls=http://${listen.grpc}", "--advertise-client-urls=http://${listen.grpc}"]
    ports: {grpc: 2379}
tests: clients

name: valkey
description: A Valkey Cluster of three primaries and three replicas that sync each write
install: micromamba install -c conda-forge valkey-server
nodes: 6
machines: true
ports: {client: 6379, bus: 16379}
peer: [client, bus]
failover: 4s
recovery: 20s
command: [valkey-server, "${dir}/valkey.conf"]
files:
  valkey.conf: |
    bind ${host}
    port ${port.client}
    protected-mode no
    dir "${data}"
    save ""
    appendonly yes
    appendfsync always
    repl-diskless-sync-delay 0
    cluster-enabled yes
    cluster-port ${port.bus}
    cluster-node-timeout 1000
ready: {output: "Ready to accept connections"}
setup:
  - run:
      - valkey-cli
      - --cluster-yes
      - --cluster
      - create
      - ${n1.addr.client}
      - ${n2.addr.client}
      - ${n3.addr.client}
      - ${n4.addr.client}
      - ${n5.addr.client}
      - ${n6.addr.client}
      - --cluster-replicas
      - "1"
promises: wall-clock-leases # keys expire by the wall clock
client: {driver: redis, url: "redis://${listen.client}"}

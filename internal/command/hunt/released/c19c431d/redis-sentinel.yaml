# Redis does not promise linearizability, even so: a primary that keeps one replica can acknowledge writes while Sentinel promotes the other.
name: redis-sentinel
description: Redis and Sentinel on each node. Every write is synced, and a replica must confirm every operation
install: apt-get install redis-server
machines: true
ports: {client: 6379, sentinel: 26379}
peer: [client, sentinel]
failover: 8s # a vote without a winner is repeated after twice the failover-timeout
recovery: 60s
version: [--version]
command:
  - redis-server
  - ${data}/redis.conf # Sentinel makes the server write its role into this file
  - --bind ${host}
  - --port ${port.client}
  - --protected-mode no
  - --dir "${data}"
  - --save ""
  - --appendonly yes
  - --appendfsync always
  - --replica-announce-ip ${addr_host.client}
  - --replica-announce-port ${addr_port.client}
  - --min-replicas-to-write 1
  - --min-replicas-max-lag 3
  - --repl-diskless-sync-delay 0
  - --repl-ping-replica-period 1
  - --repl-timeout 5
roles:
  primary:
    nodes: [1]
    files_once: {data/redis.conf: "# the first primary\n"}
  replica:
    nodes: rest
    files_once: {data/redis.conf: "replicaof ${primary.addr_host.client} ${primary.addr_port.client}\n"}
processes:
  sentinel:
    command: [redis-server, "${data}/sentinel.conf", --sentinel]
    ports: sentinel
    ready: {ask: PING, url: "redis://${listen.sentinel}"}
files_once:
  data/sentinel.conf: |
    bind ${host}
    port ${port.sentinel}
    protected-mode no
    sentinel announce-ip ${addr_host.sentinel}
    sentinel announce-port ${addr_port.sentinel}
    sentinel monitor store ${primary.addr_host.client} ${primary.addr_port.client} 2
    sentinel down-after-milliseconds store 1500
    sentinel failover-timeout store 2000
ready: {ask: PING}
setup: # a Sentinel can promote only a replica that it knows, and needs the votes of the others
  - ask: SENTINEL MASTER store
    url: redis://${listen.sentinel}
    ok: json.num_slaves == ${size} - 1 && json.num_other_sentinels == ${size} - 1
client: # --client wait=0 loses acknowledged writes in found/leader-cut-off.yaml
  driver: redis
  url: redis://${listen.client}
  reads: primary
  wait: 1
  follow_leader: true
status: # no commit: the offset of replication begins anew after a restart
  - ask: INFO replication
    leader: role == "master" && connected_slaves > 0 # a primary that was replaced starts as one, without replicas
actions:
  compact:
    - ask: BGREWRITEAOF

# Valkey does not promise linearizability, even so: the replica that has confirmed a write need not be the one that is promoted.
name: valkey-cluster
description: Valkey in cluster mode, three shards of three nodes. Every write is synced, and a replica must confirm every operation
install: micromamba install -c conda-forge valkey-server
nodes: 9 # with `wait`, a shard needs a second replica to go on after it has lost a node
machines: true
ports: {client: 6379, bus: 16379}
peer: [client, bus]
failover: 4s
recovery: 30s
version: [--version]
command: # with --arg='--cluster-replica-no-failover yes', a shard stays dead with its primary
  - valkey-server
  - --bind ${host}
  - --port ${port.client}
  - --protected-mode no
  - --dir "${data}"
  - --save ""
  - --appendonly yes
  - --appendfsync always
  - --repl-diskless-sync-delay 0
  - --repl-ping-replica-period 1
  - --repl-timeout 5
  - --cluster-enabled yes
  - --cluster-port ${port.bus}
  - --cluster-node-timeout 1000
  - --cluster-require-full-coverage no
  - --cluster-allow-replica-migration no
ready: {ask: PING}
setup:
  - run: [valkey-cli, --cluster, create, --cluster-replicas, "2", --cluster-yes,
          "${n1.addr.client}", "${n2.addr.client}", "${n3.addr.client}", "${n4.addr.client}", "${n5.addr.client}",
          "${n6.addr.client}", "${n7.addr.client}", "${n8.addr.client}", "${n9.addr.client}"]
promises: wall-clock-leases # keys expire by the wall clock
client: {driver: redis, url: "redis://${listen.client}", wait: 1}
status:
  - ask: CLUSTER NODES
    leader: reply matches "myself,master.* connected [0-9]" # a primary that has slots
  - ask: CLUSTER MYSHARDID # valkey-cli decides which replica belongs to which primary
    group: reply
  - ask: CLUSTER INFO
    term: cluster_my_epoch
healthy:
  - {ask: CLUSTER INFO, ok: cluster_state == "ok"}
  - {ask: CLUSTER NODES, ok: 'count(split(reply, "\n"), # contains "slave") == 6 && !(reply matches ",fail|disconnected")'}
  - {ask: INFO replication, ok: 'role == "master" ? connected_slaves == 2 : master_link_status == "up"'}
actions:
  compact:
    - ask: BGREWRITEAOF

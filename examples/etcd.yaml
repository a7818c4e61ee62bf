name: etcd
description: Three members of etcd
install: apt-get install etcd-server
ports: [client, peer]
peer: peer
check_quorum: true
failover: 3s
version: [--version]
command:
  - etcd
  - --name=${name}
  - --data-dir=${data}
  - --listen-client-urls=http://${listen.client}
  - --advertise-client-urls=http://${listen.client}
  - --listen-peer-urls=http://${listen.peer}
  - --initial-advertise-peer-urls=http://${addr.peer}
  - --initial-cluster=${members}
  - --initial-cluster-token=${cluster}
snapshots: ["--snapshot-count=${entries}"]
lists:
  members: {each: "${name}=http://${addr.peer}"}
ready: {http: "http://${listen.client}/health"}
client: {driver: etcd, url: "http://${listen.client}"}
status:
  - url: http://${listen.client}/metrics
    leader: etcd_server_is_leader == 1
    commit: etcd_server_proposals_committed_total
  - url: http://${listen.client}/v3/maintenance/status
    body: "{}"
    term: int(raftTerm)

name: raftnode
description: Whitewater's own replicated key-value store
ports: [rpc, http]
peer: rpc
protocol: msgpack-rpc
check_quorum: true
stable_leader: true
failover: 1500ms
version: [--version]
timers:
  election: {default: 600ms, flag: election-timeout}
  heartbeat: {default: 120ms, flag: heartbeat-interval}
heartbeat: {method: Raft.AppendEntries, empty: Entries}
command:
  - raftnode
  - --id=${name}
  - --peers=${peers}
  - --fixed-peers
  - --cluster-id=${cluster}
  - --rpc-listen=${listen.rpc}
  - --http-listen=${listen.http}
  - --data-dir=${data}
first: ["--bootstrap=${members}"]
join: [--join]
snapshots: ["--snapshot-entries=${entries}", --snapshot-keep=5]
receiving: ${data}/snap/receiving
lists:
  peers: {each: "${name}=${link.rpc}"}
  members: {of: first, each: "${name}"}
ready: {output: "^ready "}
client: {driver: raftnode, url: "http://${listen.http}"}
metrics: http://${listen.http}/metrics
events: {file: "${dir}/events.jsonl", args: ["--event-log=${dir}/events.jsonl"]}
clean_stop: true
settings_exit: 3
flags: true
mutant: {program: raftnode-mutants, flag: "--mutant=${mutant}"}

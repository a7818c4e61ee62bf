name: raftnode
description: Whitewater's own replicated key-value store
ports: [rpc, http]
peer: rpc
protocol: msgpack-rpc
check_quorum: true
stable_leader: true
survives: [damage, failed_sync]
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
  added_members: {of: added, each: '{"id":"${name}"}'}
  removed_members: {of: removed, each: '"${name}"'}
ready: {output: "^ready "}
client: {driver: raftnode, url: "http://${listen.http}"}
metrics: http://${listen.http}/metrics
events: {file: "${dir}/events.jsonl", args: ["--event-log=${dir}/events.jsonl"]}
clean_stop: true
settings_exit: 3
flags: true
mutant: {program: raftnode-mutants, flag: "--mutant=${mutant}"}
vary:
  short-timeouts: {args: [--election-timeout=400ms], failover: 1s}
  small-batches: {args: [--max-batch=2]}
  little-memory: {args: [--log-memory-bytes=64KiB, --max-batch-bytes=16KiB]}
  five-nodes: {nodes: 5}
actions:
  transfer:
    - on: leader
      send: POST /v1/leader/transfer
      body: '{"to":"${name}"}'
      refused: &stays status in [307, 400, 504]
      save: &successor {leader: json.leader, term: json.term}
  resign:
    - {on: leader, send: POST /v1/leader/transfer, refused: *stays, save: *successor}
  members: &change
    - on: leader
      send: POST /v1/members
      body: '{"add":[${added_members}],"remove":[${removed_members}]}'
      ok: status == 200 # 202: the change is not complete yet
      refused: status == 400
  add: *change
  remove: *change
  snapshot:
    - {send: POST /v1/snapshot}
up: {spares: 2, ports: {rpc: 7101, http: 8101}, ready: "http://${listen.http}/readyz"}

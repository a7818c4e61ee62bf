name: lab
description: The Raft of a course's lab, with a key-value store
ports: [rpc, http]
peer: rpc
protocol: msgpack-rpc
heartbeat: {method: Raft.AppendEntries, empty: Entries}
failover: 1500ms
metrics: http://${listen.http}/metrics
applied: ${dir}/applied.jsonl
messages: ${dir}/messages.jsonl
command:
  - ${here}/node
  - -name=${name}
  - -peers=${peers}
  - -rpc=${listen.rpc}
  - -http=${listen.http}
  - -dir=${data}
  - -events=${dir}/applied.jsonl
  - -messages=${dir}/messages.jsonl
snapshots: ["-snapshot-entries=${entries}"]
lists:
  peers: {each: "${name}=${link.rpc}"}
ready: {output: "^ready "}
client: {driver: raftnode, url: "http://${listen.http}"}
status:
  - url: http://${listen.http}/metrics
    leader: raft_is_leader == 1
    term: int(raft_term)
    commit: int(raft_commit_index)
clean_stop: true
settings_exit: 3

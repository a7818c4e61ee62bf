name: black-box
description: >
  raftnode with planted bugs, seen as any other system is seen: without its event log, its metrics and the witness.
  Choose a bug with --arg --mutant=NAME.
ports: [rpc, http]
peer: rpc
protocol: msgpack-rpc
check_quorum: true
survives: [damage, failed_sync]
failover: 1500ms
command:
  - raftnode-mutants
  - --id=${name}
  - --peers=${peers}
  - --fixed-peers
  - --cluster-id=${cluster}
  - --rpc-listen=${listen.rpc}
  - --http-listen=${listen.http}
  - --data-dir=${data}
snapshots: ["--snapshot-entries=${entries}", --snapshot-keep=5]
lists:
  peers: {each: "${name}=${link.rpc}"}
ready: {output: "^ready "}
settings_exit: 3
client: {driver: raftnode, url: "http://${listen.http}"}
status:
  - url: http://${listen.http}/v1/status
    leader: role == "leader"
    term: term
    commit: commit_index
actions:
  transfer:
    - {on: leader, send: POST /v1/leader/transfer, body: '{"to":"${name}"}', refused: "status in [307, 400, 504]"}
  snapshot:
    - {send: POST /v1/snapshot}
vary:
  short-timeouts: {args: [--election-timeout=200ms, --heartbeat-interval=40ms], failover: 500ms}
  shortest-timeouts: {args: [--election-timeout=90ms, --heartbeat-interval=25ms], failover: 250ms}
  no-pre-vote: {args: [--pre-vote=false]}
  no-check-quorum: {args: [--check-quorum=false]}
  small-batches: {args: [--max-batch=2, --max-inflight=1]}
  one-node: {nodes: 1}
  little-memory: {args: [--log-memory-bytes=64KiB, --max-batch-bytes=16KiB]}
  five-nodes: {nodes: 5}

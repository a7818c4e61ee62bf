name: hashicorp-raft
description: Three nodes of a small key-value server on hashicorp/raft, with raft-boltdb and snapshots in files
install: make found-programs
ports: {client: 8000, raft: 7000}
peer: raft
machines: true
check_quorum: true
timers: {election: {default: 300ms}}
failover: 3s
recovery: 30s # a leader waits up to 10 s before it calls a failed follower again
version: [--version]
command:
  - hashicorp-raft
  - --name=${name}
  - --members=${members}
  - --data=${data}
  - --raft-listen=${listen.raft}
  - --http-listen=${listen.client}
  - --timeout=300ms
snapshots: ["--snapshot-entries=${entries}"]
lists:
  members: {of: first, each: "${name}=${addr.raft}=${listen.client}"}
ready: {http: "http://${listen.client}/status"}
client:
  driver: http
  url: http://${listen.client}
  data: {key_bytes: 300, value_bytes: 20000, alphabet: text} # the log is JSON
  requests:
    get: {send: "GET /kv/${key}", refused: &refused status == 503}
    put: {send: "POST /kv/${key}/put", body: "${value}", refused: *refused}
    append: {send: "POST /kv/${key}/append", body: "${value}", refused: *refused}
    cas: {send: "POST /kv/${key}/cas?expect=${expect}", body: "${value}", ok: &applied "status in [200, 409]", changed: status == 200, refused: *refused}
    create: {send: "POST /kv/${key}/create", body: "${value}", ok: *applied, changed: status == 200, refused: *refused}
    delete: {send: "POST /kv/${key}/delete", ok: *applied, changed: status == 200, refused: *refused}
status:
  - {url: "http://${listen.client}/status", leader: leader, term: term, commit: commit}
actions:
  transfer:
    - {on: leader, send: "POST /transfer/${name}"}
  snapshot:
    - {send: POST /snapshot}
vary:
  short-timeouts: {args: [--timeout=100ms], failover: 500ms}
  small-batches: {args: [--max-append-entries=4]}
  queued-commands: {args: [--batch-apply]}
  few-catch-up-entries: {args: [--trailing-entries=5]}
  no-pre-vote: {args: [--no-pre-vote]}
  five-nodes: {nodes: 5}

name: reply-lost
description: >
  Requests arrive, but their replies are lost. First the leader gets no reply to its entries, so that all nodes have them and no
  client gets an answer. The next leader commits them. The clients repeat their writes, and no write takes effect twice. Then half
  of the replies to entries and the first replies to vote requests are lost during another election.
failover: 1500ms
cluster: {nodes: 3}
check_quorum: true
load: {clients: 10, keys: 8, rate: 250, request_timeout: 500ms, deadline: 5s, mix: {get: 20, put: 25, append: 45, cas: 10}}
timeline:
  - await: {ops: 100}
  - bind: leader
    as: L1
  - drop: {from: L1, method: Raft.RequestVote} # L1 cannot win the next election
    name: another
    effect: {leaders: 1}
  - drop: {from: L1, kind: response, method: Raft.AppendEntries}
    name: no-acknowledgement
    effect: {hits: 5, leaders: 1}
  - await: {elected: not L1, commits: 20, ops: 60}
  - heal: all
  - await: {caught_up: all, ops: 40}
  - drop: {kind: response, method: Raft.AppendEntries, probability: 0.5}
    name: half-of-the-acknowledgements
    effect: {hits: 8}
  - drop: {kind: response, method: Raft.RequestVote, count: 2}
    name: first-votes
    effect: {hits: 1, leaders: 1}
  - await: {commits: 20}
  - kill: leader
    as: L2
    name: kill
    effect: {exits: 1, leaders: 1}
  - await: {elected: not L2, commits: 20}
    within: 8s
  - restart: L2
  - heal: all
  - await: {caught_up: all, ops: 40}
expect:
  ok: {get: 40, put: 40, append: 60}
  elections: {min: 2, max: 8}

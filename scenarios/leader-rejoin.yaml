name: leader-rejoin
description: >
  Two leaders are cut off one after the other, and the entries that each appended alone are overwritten when it comes back.
  Between that, a third node that is alone cannot win an election.
failover: 1500ms
cluster: {nodes: 3}
load: {clients: 9, keys: 8, rate: 300, request_timeout: 700ms, deadline: 1500ms}
timeline:
  # L1 commits, appends entries that no other node gets, and is cut off.
  - await: {ops: 100}
  - bind: leader
    as: L1
  - pin: {node: L1, clients: 3}
  - load: drain # no entry is in flight when the drop begins
  - drop: {from: L1, method: Raft.AppendEntries, match: len(Entries) > 0} # heartbeats arrive, so L1 goes on leading
    name: keep-L1
    effect: {hits: 1}
  - load: resume
  - await: {tail: {of: L1, entries: 1}}
  - partition: {groups: [L1, rest]}
    name: cut-L1
    effect: {hits: 1, leaders: 1}
  - heal: keep-L1
  # L2 is elected and does the same.
  - await: {elected: not L1}
    as: L2
    within: 5s
  - await: {ops: 40, commits: 20}
  - bind: all not L1 not L2
    as: L3
  - pin: {node: L2, clients: 3}
  - load: drain
  - drop: {from: L2, method: Raft.AppendEntries, match: len(Entries) > 0}
    name: keep-L2
    effect: {hits: 1}
  - load: resume
  - await: {tail: {of: L2, entries: 1}}
  - partition: {groups: [L2, rest]}
    name: cut-L2
    effect: {hits: 1}
  - heal: keep-L2
  - unpin: true
  # L3 campaigns alone, in vain.
  - await: {campaigning: L3, not_leader: L3}
    within: 5s
  # L1 comes back. L3 is elected and overwrites L1's entries.
  - heal: cut-L1
  - await: {elected: L3, truncated: L1, commits: 20}
    within: 6s
  # L2 comes back, and its entries are overwritten.
  - heal: cut-L2
  - await: {truncated: L2, caught_up: all}
    within: 6s
expect:
  ok: {get: 60, put: 30, append: 20}
  elections: {min: 2, max: 8}

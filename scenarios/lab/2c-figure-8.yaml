name: 2c-figure-8
part: 2C
notes: [15]
description: >
  Figure8. The case of Figure 8 in the Raft paper, with three nodes. A has an entry that nobody else has, then B one of a later
  term. A is elected again and copies its old entry to C, so that a majority has it. It must not be committed, because B can still
  be elected, and overwrites it. If A also copies an entry of its new term, such as an empty one, C is elected and both entries stay.
cluster: {nodes: 3}
load: {clients: 6, keys: 6, rate: 150, request_timeout: 700ms, deadline: 3s}
timeline:
  - await: {ops: 50, caught_up: all}
  - bind: leader
    as: A
  # The trigger for B is set first, because B can be elected at any moment once A is cut off.
  - trigger:
      when: {from: not A, to: not A, method: Raft.AppendEntries, match: len(Entries) > 0}
      do:
        - partition: {groups: [$source, $target]}
    name: newer-entry
    effect: {fired: 1}
  - trigger:
      when: {from: A, method: Raft.AppendEntries, match: len(Entries) > 0}
      do:
        - partition: {groups: [A, rest]}
    name: old-entry
    effect: {fired: 1, leaders: 1}
  - await: {fired: old-entry}
  - await: {leader: not A, fired: newer-entry}
    as: B
  - bind: all not A not B
    as: C
  - partition: {groups: [B, rest]}
    name: without-b
    effect: {leaders: 1}
  - load: drain
  # A is elected by C, copies its entries to C, and learns that C has them.
  - trigger:
      when: {from: A, to: C, kind: response, method: Raft.AppendEntries, match: Success, request: 'len(Entries) > 0 && any(Entries, .Term < Term)'}
      phase: after
      do:
        - partition: {groups: [A, rest]}
    name: copied
    effect: {fired: 1, leaders: 1}
  - heal: old-entry
  - await: {elected: not B}
    within: 8s
  - load: resume # some leaders send old entries only together with a new one
    after: 2s
  - await: {fired: copied}
    within: 8s
  # B is elected by C and overwrites them, unless C has an entry of A's new term.
  - heal: newer-entry
  - heal: without-b
  - await: {elected: not A}
    within: 8s
  - await: {ops: 30}
  - heal: copied
  - await: {caught_up: all, ops: 20}
expect:
  ok: {get: 10, put: 10, append: 5}

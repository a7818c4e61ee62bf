name: disk
description: Faults of disks.
timeline:
  - disk: {slow: 1s} # want 4:5: timeline 1 disk of: names no node: write a node such as n1, a role such as leader, or a name from an earlier step
  - disk: {of: n1} # want 5:5: timeline 2 disk: names no fault: add slow, hang, error, space or lost_syncs
  - disk: {of: n1, space: -1} # want 6:5: timeline 3 disk: slow and space must not be negative
  - disk: {of: n1, error: read} # want 7:20: timeline 4 disk error: unknown operation that can fail "read": choose from sync, write, both
  - disk: {of: n1, hang: true}
    name: hangs
    effect: {bytes: 1} # want 10:14: timeline 5 effect bytes: unknown effect of disk "bytes": choose from leaders, terms, lost_terms, hits
  - trigger:
      when: {to: n1}
      do: [{heal: hangs}] # want 13:13: timeline 6 trigger do 1 heal: no earlier step with a fault of links has the name "hangs"
expect: {ok: {put: 1}}

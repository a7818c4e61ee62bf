name: timeline
description: faults of steps
cluster: {nodes: 3}
timeline:
  - kill: leader # want 5:5: timeline 1: 2 actions (kill, pause): give each an entry of its own
    pause: leader
  - name: nothing # want 7:5: timeline 2: no action: choose from await, bind, kill, stop, pause
  - kill: L1 # want 8:5: timeline 3 kill: no earlier step has `as: L1`: add it to the step that picks these nodes
  - kill: n4 # want 9:5: timeline 4 kill: n4 is not in a cluster of 3 nodes and 0 spares
  - kill: rest # want 10:5: timeline 5 kill: rest is only for the groups of a partition: use all, with exclusions
  - await: {elected: leader} # want 11:13: timeline 6 await elected: "leader": a condition needs nodes, names from earlier steps, any or all, with exclusions
  - await: {} # want 12:5: timeline 7 await: names no condition: choose from ops, fired, terms, lost_terms, campaigning, leader, elected, not_leader,
  - await: {tail: {entries: 1}} # want 13:13: timeline 8 await tail: the key of is missing
  - partition: {groups: [n1]} # want 14:17: timeline 9 partition groups: there must be at least two, each a list of node names
  - partition: {groups: [n1, n2], mode: wall} # want 15:35: timeline 10 partition mode: "wall": must be "black_hole" or "refuse"
  - partition: {groups: [n1, n2], one_way: left} # want 16:35: timeline 11 partition one_way: "left": must be "call" or "packets"
  - partition: {groups: [n1, n2, n3], one_way: call} # want 17:17: timeline 12 partition groups: one_way needs exactly two groups; the first cannot reach the second
  - partition: {groups: [n1, n2], one_way: packets, mode: refuse} # want 18:35: timeline 13 partition one_way: "packets": mode "refuse" allows only "call", because a reset goes both ways
  - drop: {kind: both} # want 19:12: timeline 14 drop kind: "both": must be "request" or "response"
  - drop: {probability: 2} # want 20:12: timeline 15 drop probability: 2: must be from 0 to 1
  - drop: {delay: 1s} # want 21:12: timeline 16 drop delay: only with type delay or duplicate
  - delay: {method: x} # want 22:5: timeline 17 delay: missing required field: delay or jitter
  - preset: sea # want 23:5: timeline 18 preset: preset not found: "sea"; there are flaky-wifi, lab-long-reordering, lab-unreliable, satellite, wan
  - heal: nobody # want 24:5: timeline 19 heal: no earlier step with a fault has the name "nobody"
  - kill: n1
    at: 5s
    name: twin
  - kill: n2
    at: 4s # want 29:5: timeline 21 at: an earlier step has a later time than 4s: steps run in the order of the file
    name: twin # want 30:5: timeline 21 name: an earlier step has the name "twin", too
  - await: {ops: 5}
    as: L1 # want 32:5: timeline 22 as: await selects no nodes: remove the key `as`
    effect: {hits: 1} # want 33:5: timeline 22 effect: await does not support the key effect: remove it
  - bind: n1
    as: lower # want 35:5: timeline 23 as: "lower": use letters and digits with a capital first, such as L1
  - bind: n1 # want 36:5: timeline 24 bind: needs a name for the nodes: add one, such as `as: L1`
  - kill: n1
    effect: {fun: 1} # want 38:14: timeline 25 effect fun: unknown effect of kill "fun": choose from leaders, terms, lost_terms, exits
  - load: stop # want 39:5: timeline 26 load: unknown word "stop": choose from pause, drain, resume
  - pin: {node: n1} # want 40:5: timeline 27 pin clients: 0: must be from 1 to 256
  - kill: n1
    name: a b # want 42:5: timeline 28 name: "a b": use letters and digits, joined by dashes
  - transfer: {given_up: true} # want 43:16: timeline 29 transfer given_up: the key `to` is missing: name the node that cannot take over
  - transfer: {to: n7} # want 44:16: timeline 30 transfer to: n7 is not in a cluster of 3 nodes and 0 spares
  - snapshot: L9 # want 45:5: timeline 31 snapshot: no earlier step has `as: L9`: add it to the step that picks these nodes
  - fill: {keys: 5} # want 46:5: timeline 32 fill bytes: 0: must be from 1 to 65536
  - await: {compacted: {of: n1}} # want 47:13: timeline 33 await compacted: the key past is missing
  - await: {installed: follower, snapshot: leader} # want 48:13: timeline 34 await installed: "follower": a condition needs nodes, names from earlier steps, any or all, with exclusions
  # want 48:34: timeline 34 await snapshot: "leader": a condition needs nodes, names from earlier steps, any or all, with exclusions
  - await: {snapshot: n1}
    as: L3 # want 51:5: timeline 35 as: await selects no nodes: remove the key `as`
  - members: {begin: true} # want 52:5: timeline 36 members: changes nothing: name nodes to add or to remove
  - members: {add: n8, remove: N1} # want 53:15: timeline 37 members add: n8 is not in a cluster of 3 nodes and 0 spares
  # want 53:24: timeline 37 members remove: write n1 in lower case
  - start: n4 # want 55:5: timeline 38 start: n4 is not in a cluster of 3 nodes and 0 spares
  - wipe: L9 # want 56:5: timeline 39 wipe: no earlier step has `as: L9`: add it to the step that picks these nodes
    effect: {exits: 1} # want 57:5: timeline 39 effect: wipe does not support the key effect: remove it
  - await: {exited: {of: n1}} # want 58:13: timeline 40 await exited: the key saying is missing
  - await: {voters: followers} # want 59:13: timeline 41 await voters: "followers": a condition needs nodes, names from earlier steps, any or all, with exclusions
  - await: {quiet: 2s} # want 60:13: timeline 42 await quiet: 2s must be shorter than the time limit of the step, 2s: increase `within`
    within: 2s
expect: # want 62:1: expect: ok is missing: set a minimum number of operations, such as ok: {get: 50}
  recovery: 1s
expect_fail:
  checks: [vote-thrice] # want 65:12: expect_fail checks 1: unknown check "vote-thrice": choose from node-exit, node-restart, start

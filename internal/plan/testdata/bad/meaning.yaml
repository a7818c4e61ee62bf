name: Bad Name # want 1:1: name: "Bad Name": use lower-case words joined by dashes, such as leader-kill
description: " "
cluster:
  nodes: 101 # want 4:3: cluster nodes: 101: must be from 1 to 100
  flags:
    data-dir: /tmp # want 6:5: cluster flags data-dir: the harness sets --data-dir itself: leave it out
    --id: n1 # want 7:5: cluster flags --id: "--id" is not a flag of a node: write it without dashes in front
  mutant: vote-twice # want 8:3: cluster mutant: a planted bug needs expect_fail with the checks that must catch it
  spares: -1 # want 9:3: cluster spares: -1: must be from 0 to 0
load:
  clients: 1000 # want 11:3: load clients: 1000: must be from 0 to 256
  mix: {get: -1, jump: 2} # want 12:9: load mix get: -1: must be from 0 to 1000
  # want 12:18: load mix jump: unknown kind of operation "jump": choose from get, put, append, cas, delete
expect:
  elections: {min: 3, max: 2} # want 15:3: expect elections: must be 0 ≤ min ≤ max
  ok: {sing: 1} # want 16:8: expect ok sing: unknown kind of operation "sing": choose from get, put, append, cas, delete

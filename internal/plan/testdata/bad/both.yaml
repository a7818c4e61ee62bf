nam: both # want 1:1: unknown key "nam": choose from name, description, part, notes, cluster, needs, check_quorum
description: faults of shape do not hide faults of values
cluster: {nodes: -1, nope: 1} # want 3:11: cluster nodes: -1: must be from 1 to 100
# want 3:22: unknown key "nope": choose from nodes, spares, flags, snapshots, mutant
load:
  clients: -1 # want 6:3: load clients: -1: must be from 0 to 256
  mix: {foo: 1} # want 7:9: load mix foo: unknown kind of operation "foo": choose from get, put, append, cas, delete
  bogus: 1 # want 8:3: unknown key "bogus": choose from off, clients, keys, rate, mix, request_timeout, deadline
timeline:
  - kill: L1
    ass: L2 # want 11:5: unknown key "ass": choose from name, id, as, at, after, within, effect, if, process, attempt, test, skip_final_checks, repeat, await, bind, kill
  - kill: L2 # perhaps what the step before binds
  - partition: {groups: [n1]} # want 13:17: timeline 3 partition groups: there must be at least two, each a list of node names
  - kill: nobody? # want 14:11: "nobody?" is not a node such as n1, a service, a role (leader, leaders, follower, followers, minority, majority, all, any, rest, role NAME), or a name
expect:
  okk: {get: 1} # want 16:3: unknown key "okk": choose from ok, elections, recovery
  elections: {min: 0, max: -1} # want 17:3: expect elections: must be 0 ≤ min ≤ max

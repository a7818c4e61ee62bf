name: fields
descripton: a misspelt key # want 2:1: unknown key "descripton": choose from name, description, part, notes, cluster, needs, check_quorum
cluster:
  nodes: three # want 4:10: found three where a whole number is needed
load:
  request_timeout: 5x # want 6:20: "5x" is not a duration: write one like 500ms or 2s
  rate: fast # want 7:9: found fast where a number is needed
timeline:
  - kill: somebody? # want 9:11: "somebody?" is not a node such as n1, a service, a role (leader, leaders, follower, followers, minority, majority, all, any, rest, role NAME), or a name
    within: -1s # want 10:13: duration -1s is negative
    zzz: 1 # want 11:5: unknown key "zzz": choose from name, id, as, at, after, within, effect, if, process, attempt, test, skip_final_checks, repeat, await, bind, kill
  - partition: [n1] # want 12:16: found a list where a mapping (lines with key: value) is needed
  - kill: 0 followers # want 13:11: "0 followers": the number must be at least 1
  - kill: 2 leader # want 14:11: "2 leader": a number can only stand before leaders, followers, a service, role or all
  - kill: leader but n1 # want 15:11: "leader but n1": after leader, only "not NAME" can follow
  - kill: followers not followers # want 16:11: "followers not followers": after "not", write leader, a node, a service, or a name from an earlier step
  - kill: [] # want 17:11: names no node: write a node such as n1, a role such as leader, or a name from an earlier step
  - drop: {nth: -2} # want 18:17: found -2 where a whole number from 0 is needed
  - trigger: {do: [{kill: n1}]} # want 19:21: unknown key "kill": choose from for, partition, toxic, drop, error, delay, duplicate, reorder, hold, corrupt, release,

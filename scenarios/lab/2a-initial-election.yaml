name: 2a-initial-election
part: 2A
notes: [5, 6, 7]
check_heartbeats: true
description: >
  InitialElection. A leader is elected and stays. Nobody writes, so a Raft that can only elect leaders passes.
cluster: {nodes: 3}
load: {off: true}
timeline:
  - await: {leader: any}
    after: 3s
expect:
  elections: {max: 1}

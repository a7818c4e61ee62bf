// Command bench compares Whitewater with its peers, on this machine and with fsync on. Every cluster has three processes. In each round
// all systems of a table run in turn, so that other load on the machine affects all of them.
//
//   - raftnode and etcd are called through the network. The clients are goroutines of bench.
//   - pkg/raft, hashicorp/raft and dragonboat are libraries. Each member runs in a process that is bench itself, started as "bench member".
//     The clients are goroutines of the leader's process, whose CPU time includes them. The state machine is the same map for all three.
//
// It prints a table for each group: the medians, their spread, and the ratios to the best peer. The first table has the time of a bare
// fdatasync, which no durable write can beat. The fourth has the long measurements of raftnode and etcd: how fast a follower catches up,
// and how fast writes are with many keys. Two more tables say which goals are met.
//
// With --harness it measures long runs of the harness instead. With --earlier it compares raftnode with another build of itself.
package main

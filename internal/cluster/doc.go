// Package cluster runs the processes of a cluster under test: N nodes, and the network between them (package network).
//
// [Start] returns once the proxy and the initial members are ready and every link leads to its node. The methods of [Cluster] then act on
// nodes by name: Kill, Stop, Restart, Pause, Resume, Power, Wipe, Join. [Cluster.Snapshot] and [Cluster.Await] show what the nodes report
// in their event logs, such as the current leader.
//
//   - Everything is in the folder Options.Dir: data, event logs, and the standard output and error of each process.
//   - Each node runs on a host (package host), which starts its processes and gives it addresses and files. hosts.go chooses it.
//   - A node is all the processes that it has started. None outlives the harness, even after a crash. A restarted node keeps its ports.
//   - Services start in the order of their dependencies (services.go). A supervisor restarts those that exit (supervisor.go).
//   - Exits that no method caused are kept in [Cluster.Unexpected].
//   - With Options.Disks, the disks of nodes can fail, and a power loss undoes what a node had not synced (package disk).
//
// The package knows a node only through its system file (package system): how to start it, when it is ready, and where it reports its
// state.
package cluster

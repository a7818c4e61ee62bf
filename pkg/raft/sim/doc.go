// Package sim tests whole clusters in one process, on a virtual clock and under one seed. Each node runs the engine and the
// storage of a real replica. The network loses, delays, duplicates and reorders messages, disks lose unsynced data, clients
// repeat their requests, and an operator changes the members. Every step of every node is checked.
//
// # In and out
//
// [Draw] generates a random [Plan] from a seed: nodes, options, requests and faults with their times. [Run] carries it out and returns
// a [Report]. A [Campaign] runs many seeds on all processors. [Shrink] reduces a failing plan to the smallest one that still
// fails, [Diagram] draws what led to the failure, and [Replay] shows both. The state machine is a [Service]; the tests of
// pkg/kv use the real one.
//
// # A run
//
// First there are faults. Then a majority is healed, which must commit and keep its leader whatever the other nodes do.
// Finally all nodes are healed, and must agree. [Checks] lists what is checked.
//
//	plan ──> run ──┬─ server   one node: the engine of a replica, driven by events
//	               ├─ network  delays and losses, drawn for each link
//	               ├─ disk     a file system in memory that knows what is synced (storage/vfs)
//	               ├─ faults   begin and end according to the plan; the operator replaces lost disks
//	               ├─ client   one operation after another, each until it has a result
//	               └─ oracle   checks each step
//
// # Invariants
//
//   - The result of a run depends only on options and plan. Compare Report.Digest to check that. Only the search for linearizability uses
//     goroutines and a clock.
//   - The random draws of one link, disk, node or client do not depend on another.
//   - The checks use what nodes send, store and apply, not their internal state.
//   - No fault exceeds what a cluster must survive: a disk is lost only while a majority of others remains.
//
// The goroutines of a replica (pkg/raft), the transport and HTTP are not simulated. Other tests and the harness cover them.
package sim

// Package witness checks the rules of Raft on the messages that a fault proxy receives, before any fault. docs/raftnode/formats.md describes
// the messages.
//
// In: the frames on the msgpack-rpc links of a chaos.Server (Witness is a link.Observer). Out: findings, for GET /witness and
// Options.Found, and counts for /metrics. The rules:
//
//   - A term has one leader.
//   - A node votes for one candidate in a term, also after a restart.
//   - The term of a node never decreases.
//   - Entries with the same index and term are equal.
//   - LeaderCommit never decreases on one connection in one term.
//   - No connection carries more than ten heartbeats in any second.
//
// # Invariants
//
//  1. A finding is a proof: a correct cluster causes none. Messages that cannot be compared, because of a limit, are counted.
//  2. Memory is bounded: clusters, nodes, terms, entries and findings have limits.
//  3. Messages of other services are ignored. Raft messages that cannot be checked are counted.
//  4. Clusters are separate. Each request contains the id of its cluster.
//
// A node with a new data directory is a new node.
//
// Lock order: Witness.mu, cluster.mu, findings.mu. The state of a connection belongs to the goroutine that moves its requests. The
// package has one goroutine of its own, the pulse (pulse.go), which Close ends.
//
// It does not check the contents of the log, commitment or membership. The harness checks these with what the nodes report.
package witness

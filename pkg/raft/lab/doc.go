// Package lab runs a [raft.Replica] under the test suite of a university lab on Raft. Such a suite creates a server with
// Make, gives it commands with Start, and provides its own network, persister and apply channel. adapter.go is the whole
// adapter, and so an example of how to embed the library.
//
// # In and out
//
// [Make] takes one [Caller] per server, the suite's [Persister] and the apply channel. Requests of peers arrive at
// [Raft.Receive]; the suite's RPC package must register it as "Raft.Receive".
//
// Committed commands go to the apply channel in order, without gaps. They begin at index 1, or after a snapshot: the saved one
// when a server starts, or the leader's when the server is too far behind. The service takes its own snapshots with
// [Raft.Snapshot].
//
// # Invariants
//
//   - Indices count commands, because a new leader appends no no-op entry.
//   - A leader without a majority stays the leader of its term and accepts commands, because check-quorum is off.
//   - A leader sends a peer at most ten heartbeats in any second.
//   - The network may delay, lose, duplicate and reorder requests and replies. This never delays a heartbeat.
//   - Each save writes the whole state and the snapshot. An entry takes three bytes more than its command, while terms and
//     commands are small. Entries that the snapshot covers are not saved.
//   - A snapshot on the apply channel never takes a running service back to an older state.
//   - Snapshot returns when the snapshot is saved. It ignores a snapshot that is not newer than the last one.
//   - When Kill returns, nothing is saved, sent or applied any more, and the apply channel is closed. RPCs in flight
//     continue, and their results are ignored.
//
// # What it does not do
//
// It serves no reads. It is not meant for production: it writes the whole log at each save.
//
// # Its tests
//
// They rebuild the lab's tester and its tests, with the same names and in virtual time: go test -run 2A (or 2B, 2C, 2D) takes
// seconds. They also check what the original does not: that each fault had an effect, that every election, vote, commit and
// heartbeat follows the rules, and that a server can start from every saved state. LAB_SEED repeats the random choices.
package lab

// Package kv is the replicated key-value service: the state machine, its HTTP API and its client protocol.
//
// # In and out
//
// [Machine] is the state machine: an ordered map and a table of client sessions. The replica calls its Apply with
// committed entries; each command entry is one encoded [Command].
//
// [Service] is the http.Handler. For a write it proposes a command to the [Replica] and waits until the entry is applied.
// For a read it gets a read index from the replica and waits until the machine has applied that index.
//
// For GET /v1/nodes and the page for browsers, it asks the other members for their state (Options.Ask). Package overview derives the
// cluster's health from the answers.
//
// [Calls] has the methods of the client protocol. They read and write in the same way as the HTTP API.
//
// docs/raftnode/client-api.md describes the API, and docs/raftnode/formats.md the bytes of a snapshot.
//
// # Invariants
//
//   - Apply is deterministic: the state depends on the entries alone. The leader that proposes a command writes its clock
//     and limits into it, so that nodes with different settings still agree.
//   - A key's revision is the index of the entry that last changed it.
//   - Log time is the greatest timestamp applied so far. It never goes back. Sessions expire by it.
//   - A write with a session takes effect at most once. The session stores its last sequence number, a digest of the
//     request, and the result.
//   - A snapshot holds the whole state, sessions included. Equal states have equal bytes.
//   - A request that waits for an entry gets a response, even if a snapshot from the leader replaces that entry.
//   - A response whose outcome is "none" means that the write had no effect and will have none.
//
// # Locks and goroutines
//
// The package starts no goroutines. Machine.mu guards the state. proposals.mu is held during Replica.Propose, so that an
// entry cannot be applied before its request waits for it. The two locks are never held together. Do not call Machine.Apply while holding
// a lock that Replica.Propose needs.
//
// # What it does not do
//
// It has no disk, no network between nodes and no elections. It keeps no old values and never retries for a client.
package kv

// Package protocol implements Raft without I/O, clocks or goroutines: elections, replication, changes of members (§6), snapshots
// (§7) and linearizable reads (§8). The same inputs lead to the same outputs, so a run can be replayed from its seed.
//
// # In and out
//
// Each input is a method of [Node]: the time, a request, a reply, a proposal, "saved up to here". Most return an [Output]:
//
//   - Persist is a numbered batch to save. Save the batches in order, and report them with [Node.Persisted].
//   - Send has the messages to send now. The node itself holds back every message that depends on unsaved state.
//   - Chunks are parts of a leader's snapshot to store; report each with [Node.ChunkStored].
//   - Reads, Transfer and Change are results of calls that have ended.
//   - Events say what happened, in order, for logs and checks.
//   - Err is fatal for the node.
//
// The caller asks for four things when it is ready, so that one slow peer or disk does not delay the rest. [Node.Replicate] returns the
// next request to a peer. [Node.Committed] returns the next entries to apply. [Node.NextLoad] says which entries to read from storage.
// [Node.Deadline] says when [Node.Tick] is due.
//
// # Invariants
//
// invariants.go checks these properties of Figure 3:
//
//   - ElectionSafety: at most one leader per term; here, one vote per term and node.
//   - LeaderAppendOnly: a leader never truncates its own log.
//   - LogMatching: entries have no gaps, and terms never fall along the log.
//   - LeaderCompleteness: no entry at or below the commit index is ever truncated.
//   - StateMachineSafety: applied ≤ committed, and neither falls.
//
// # Files
//
// candidate.go, follower*.go and leader*.go say what each role does, vote.go how a vote is decided. load.go is about entries that
// have left memory, space.go about disks that get full. log.go, progress.go and quorum.go have no side effects. Only become in
// role.go changes the role; docs/raftnode/raft.md has its table.
package protocol

// Package engine owns one member's Raft state and decides what to save, apply, store and send next. It has no goroutine
// and no clock: pkg/raft drives it with goroutines and the real time, pkg/raft/sim with events and a virtual time. So the
// simulator runs the production code.
//
// # In and out
//
// Each input of the protocol goes through [Engine.Step], which returns what the driver must deliver: messages, finished
// reads, events. Slow work is a [Job]. The driver takes it with [Engine.Begin], runs it without holding its lock, and
// reports it with [Engine.Finish]. Each [Worker] has one job at a time, and all workers run side by side:
//
//	worker            its jobs
//	DiskWriter        append batches to the log; many proposals share one sync
//	Applier           apply committed entries, restore a snapshot, capture a snapshot in memory
//	SnapshotWriter    write the captured snapshot to disk while entries are applied
//	SnapshotReceiver  store the chunks of a leader's snapshot
//	LogReader         read entries that have left memory, for slow followers and after a restart
//
// # Invariants
//
//   - Batches reach storage in the order in which the protocol issued them.
//   - The protocol learns that a batch is durable only after Storage.Persist has returned for it.
//   - No chunk is stored while another snapshot replaces the log.
//   - The error of a job ends the member. No job is retried.
//
// An Engine is not safe for concurrent use: the driver's lock guards it.
package engine

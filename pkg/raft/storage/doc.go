// Package storage stores a replica's persistent state on disk: term, vote and log (Figure 2 of the Raft paper) in append-only
// segments, and snapshots (§7) in separate files. docs/raftnode/formats.md describes the bytes.
//
// [Open] locks a data directory and returns what it holds. [Log.Persist] makes batches durable, all with one write and one
// fdatasync (group commit).
//
//	DIR/lock                        locked by the process that has the directory open
//	DIR/meta                        node, cluster, first voters; only a new cluster changes it
//	DIR/mark                        how far the log is known to be synced
//	DIR/log/0000000000000001.log    segments: a header, then batches
//	DIR/snap/INDEX-TERM-CRC.snap    snapshots: a header, the configuration, data, checksums
//	DIR/snap/saving, receiving      incomplete snapshots
//
// # Rules
//
//   - When Persist returns nil, its batches survive a power loss.
//   - The next write waits for the sync of the previous one. So only the last batch of the last segment can be torn: written in
//     part. Open copies the torn bytes to a file, removes them from the log, and syncs the log before anything is appended.
//   - Other damage is never removed: Open returns a [CorruptError].
//   - After a failed write or sync, the log accepts no more batches and does not change its files. A failed sync may leave pages
//     that the kernel considers clean but the disk does not have. So the next Open writes the last batch again, unless the mark
//     says that it was synced.
//   - The log has no gaps. A new entry at an existing index replaces the old one and all entries after it.
//   - A segment is removed once a durable record says that the log begins after all its entries. The two newest snapshots are
//     kept, and those that are being read. If a power loss restores removed files, Open recovers the same state.
//
// # Concurrency
//
// Persist must not be called concurrently with itself. All other methods may be called at any time. Locks are taken in this order:
// Log.disk; snapshots.save, receive, names; snapshots.mu; entryPlaces.mu. The first four are held during I/O. Persist takes none of the
// locks save, receive and names, so it never waits for a snapshot. ReadEntries does not wait for Persist.
//
// # Tests
//
// They run on an in-memory file system that simulates what a crash may leave: everything, only what was synced, or any mixture of
// 512-byte sectors and file names.
//
//   - A workload of 250 operations is crashed before and during every step, in each of these ways. So is the recovery.
//   - Every step fails once with an I/O error, a full disk or a short write.
//   - One bit is flipped in every byte of a directory. Files are removed, exchanged, cut and put back.
//   - Fuzz tests compare the reader with a second, simple one that was written from docs/raftnode/formats.md.
//
// # Limits
//
// The package does not keep entries in memory. [Log.ReadEntries] reads them again from the segments. The caller decides when to
// take snapshots and when to compact the log.
package storage

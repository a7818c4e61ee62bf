// Package vfs is the file system that storage uses: the interface [FS], the real file system ([Disk], [ReadOnlyDisk]), and
// [Mem], a file system in memory that can simulate crashes.
//
// # Crashes
//
// A Mem knows which bytes and names are durable. [File].Sync makes a file's content and length durable, [FS].SyncDir the
// names in a directory. [Mem.Crash] returns what the next process finds. There are four kinds of crash:
//
//   - [KeepAll]: the process was killed. The page cache remains.
//   - [LoseAll]: a power loss. Everything that was not synced is lost.
//   - [LoseSectors]: a power loss while the kernel was writing. Each 512-byte sector that was not synced may be new, old,
//     partly new, or zero. Unsynced name changes are kept in order up to a random point, as with a journal.
//   - [LoseNames]: a power loss that keeps all bytes and a random subset of the new names.
//
// Equal calls with equal random numbers give equal results.
//
// # Faults
//
// [Mem].Fault can make any change fail, as on Linux: after a failed Sync, reads still return the written bytes, but no later
// Sync makes them durable. They must be written again. After a failed SyncDir, the next one makes the names durable.
//
// # Limits
//
// There are no links or permissions. Files cannot move between directories, and directories cannot be removed. A Mem does not
// sync by itself. If the same bytes are overwritten many times without a sync, it remembers only the last few writes.
package vfs

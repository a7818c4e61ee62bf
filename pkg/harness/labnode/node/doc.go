// Package node turns the Raft of a course's lab into a process. Package labnode builds a program from it and from the lab's own code.
//
// A new user does not import it: `harness test --lab` does.
//
// [Run] starts the lab's Raft with what the lab's tester gives it: peers to call, a persister, and a channel for committed commands.
// Calls go to other processes over MessagePack-RPC, and what Raft saves is on the disk before the persister returns. Clients use a
// key-value store through the part of raftnode's HTTP API (docs/raftnode/client-api.md) that the harness needs. The node also
// serves those of raftnode's metrics that GetState, the messages and the delivered commands show.
//
// The process exits with an error if Raft breaks a rule of the lab:
//
//   - Raft must deliver commands in order and without gaps. If it delivers an entry twice, the command must be the same.
//   - A snapshot must end at its SnapshotIndex.
//   - A node that has led or applied a command must have saved something before it restarts.
//   - Calls into Raft must return (watchdog.go).
//
// The package is compiled on the machine of the user, with the standard library, pkg/wire and nothing else.
package node

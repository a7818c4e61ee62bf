// Package raft runs one member of a cluster: it gives an [whitewater/pkg/raft/engine.Engine] goroutines, the real time and
// peers. The embedding program supplies storage, a state machine and a transport, each behind a small interface.
//
// # Where Figure 2 is
//
// The rules of the Raft paper are in [whitewater/pkg/raft/protocol]. These fields and methods of its Node are the boxes of Figure 2:
//
//	box                  file                   where
//	State                node.go, progress.go   hard, log, commitIndex and lastApplied; a leader's progress has next and match
//	AppendEntries RPC    follower.go            handleAppendEntries, with acceptsLeader and checkAndAppend
//	RequestVote RPC      vote.go                handleRequestVote, with decideVote
//	Rules: all servers   node.go, role.go       Committed and Applied; adoptTerm
//	Rules: followers     node.go, candidate.go  Receive; electionTimedOut
//	Rules: candidates    candidate.go           startElection and decideCampaign
//	Rules: leaders       leader.go              lead and Propose
//	                     leader_replication.go  Replicate and handleAppendEntriesReply
//	                     leader_commit.go       advanceCommit
//
// # In and out
//
// [Replica.Propose] appends commands, and [Options.StateMachine] gets them once they are committed. [Replica.Receive]
// takes the requests of peers, and [Options.Transport] sends this member's requests.
//
// # Goroutines
//
// One mutex guards the engine. While holding it, the replica calls Options.Configured, Options.Events.Record and the Logger,
// which must not block. Kill ends all goroutines. The replicator of a removed member ends by itself.
//
//	goroutine             waits for                             does
//	election timer        timer, an earlier deadline            starts elections; on a leader, checks the quorum
//	replicator, per peer  timer, work                           sends what the protocol wants to send this peer
//	worker, five          work                                  runs the engine's jobs: see package engine
//	reader                reads, the end of the last batch      gets one read index for all waiting reads
//	call, per request     the request before it, the reply      sends one request and reports its reply
//
// Goroutines are woken through channels of capacity one, so a burst of signals wakes a goroutine once.
//
// A proposal that comes alone is given to the protocol and sent at once. Proposals that crowd in only get their positions. They wait in a
// queue until the disk writer or a replicator runs, and then take one step of the protocol together.
//
// # Invariants
//
//   - A message is sent only after [Options.Events] has stored the events that led to the message.
//   - Requests to one peer are sent in the order in which the protocol made them. Snapshot chunks have a connection of their
//     own and delay nothing else.
//   - If a job fails or an event cannot be stored, the replica stops. Neither is retried.
//
// The replica knows no addresses, no file formats and no commands.
package raft

package protocol

import (
	"fmt"
	"slices"
)

// handleInstallSnapshot implements the receiver of InstallSnapshot (Figure 13). Storage gets the chunk first; ChunkStored
// then sends the reply.
func (n *Node) handleInstallSnapshot(m Message, req InstallSnapshotRequest) {
	meta, fault := req.Meta(), faultOfSnapshot(req)
	if fault != "" {
		n.emit(ProtocolViolated{Peer: m.From, What: "InstallSnapshot: " + fault})
	}
	if fault != "" || !n.acceptsLeader(m, req.Term, req.LeaderID) {
		n.replyToChunk(m, 0, false)
		return
	}
	n.clusterCommit.announce(n.now, meta.Index)
	n.follow(req.LeaderID, req.LeaderURL)
	reply := Message{From: m.From, RequestID: m.RequestID}
	if n.covers(meta) {
		n.snapshotCovered(reply, meta)
		return
	}
	if n.refusesBytes(req.Size) {
		n.replyToChunk(m, req.Offset, false)
		return
	}
	n.out.Chunks = append(n.out.Chunks, Chunk{Meta: meta, Offset: req.Offset, Data: req.Data, reply: reply, term: req.Term})
}

// faultOfSnapshot returns why a request is invalid, or "" if a correct leader could have sent it.
func faultOfSnapshot(req InstallSnapshotRequest) string {
	if at := req.Meta().Position; at.Index == 0 || at.Index > maxSnapshotIndex || at.Term == 0 || at.Term > req.Term {
		return fmt.Sprintf("a snapshot at %v in term %d", at, req.Term)
	}
	if req.Configuration == "" {
		return ""
	}
	if _, err := ParseConfiguration([]byte(req.Configuration)); err != nil {
		return err.Error()
	}
	return ""
}

// covers reports whether this node already has every entry of a snapshot: it has committed the snapshot's index, or its log contains
// the snapshot's last entry.
func (n *Node) covers(meta SnapshotMeta) bool {
	term, ok := n.log.term(meta.Index)
	return meta.Index <= n.commitIndex || ok && term == meta.Term
}

// snapshotCovered replies that nothing is missing. Everything up to the snapshot is committed.
func (n *Node) snapshotCovered(reply Message, meta SnapshotMeta) {
	n.verified = max(n.verified, meta.Index)
	n.leaderCommit = max(n.leaderCommit, meta.Index)
	n.followCommit()
	n.replyToChunk(reply, meta.Size, true)
}

// replyToChunk tells the leader where the next chunk must begin, or that nothing is missing.
func (n *Node) replyToChunk(to Message, next int64, installed bool) {
	n.sendDurable(to.From, to.RequestID, InstallSnapshotReply{Identity: n.opts.Identity, Term: n.hard.Term, NextOffset: next, Installed: installed})
}

// ChunkStored reports that storage has handled a chunk, where the next one must begin, and whether the whole snapshot is
// durable. A complete snapshot replaces the log, unless the log has caught up meanwhile.
func (n *Node) ChunkStored(chunk Chunk, next int64, complete bool) Output {
	if n.hard.Term != chunk.term || n.role != Follower {
		n.replyToChunk(chunk.reply, 0, false)
		return n.take()
	}
	switch {
	case n.covers(chunk.Meta):
		n.snapshotCovered(chunk.reply, chunk.Meta)
	case complete:
		n.install(chunk.Meta)
		n.snapshotCovered(chunk.reply, chunk.Meta)
	default:
		n.replyToChunk(chunk.reply, next, false)
	}
	return n.take()
}

// install replaces the log by a leader's snapshot. No entry of the log is known to match the leader's.
func (n *Node) install(meta SnapshotMeta) {
	n.replaceLog(meta)
	n.snapshot, n.restore = meta, meta
	n.commitIndex = meta.Index
	base, _ := n.baseConfiguration(meta) // it was checked when the chunk arrived
	n.configurations = []indexedConfiguration{base}
	n.reconfigured()
}

// Installing reports whether a snapshot is replacing the log and this is not durable yet. Until it is, do not give storage a chunk of
// another snapshot: storage could then remove the snapshot that is being installed.
func (n *Node) Installing() bool {
	return slices.ContainsFunc(n.disk.pending, func(b batch) bool { return !b.install.IsZero() })
}

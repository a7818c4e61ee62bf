package protocol

import (
	"slices"
	"time"
)

// disk tracks what storage was asked to save, and what it has saved.
type disk struct {
	issued  uint64        // number of the last batch
	pending []batch       // issued and not durable yet, oldest first
	held    []heldMessage // messages that wait until their batch is durable
	durable Index         // the log is on disk up to here
	hardIn  uint64        // number of the batch with the current term and vote
	waiting time.Time     // start of the current wait for storage to finish a batch

	// Changes since the last batch.
	changedFrom Index        // lowest index with a new entry; 0: none
	cut         Index        // lowest index from which the log was truncated; 0: it was not
	hardChanged bool         // the term or the vote changed
	voted       bool         // a vote is among the changes
	install     SnapshotMeta // the snapshot that replaced the log; zero: none
	compact     Position     // the log was compacted up to here; zero: it was not
}

// batch remembers what one Persist contains.
type batch struct {
	number  uint64
	term    Term
	entries []Entry
	last    Index  // last of its entries that is still in the log
	cut     Index  // the log was truncated here before its entries; 0: it was not
	vote    NodeID // the vote that it makes durable; empty: none
	leader  bool   // a leader appended its entries
	install SnapshotMeta
}

// heldMessage depends on state that is not durable yet. The field "after" is the number of the batch that it waits for.
type heldMessage struct {
	after uint64
	Message
}

// issue collects the changes since the last batch into a new batch. It returns nil if nothing has changed.
func (n *Node) issue() *Persist {
	d := &n.disk
	if d.changedFrom == 0 && !d.hardChanged && d.install.IsZero() && d.compact == (Position{}) {
		return nil
	}
	d.issued++
	if len(d.pending) == 0 {
		d.waiting = n.now
	}
	if d.hardChanged {
		d.hardIn = d.issued
	}
	b := batch{number: d.issued, term: n.hard.Term, cut: d.cut, leader: n.role == Leader, install: d.install, last: d.install.Index}
	persist := &Persist{Number: b.number, HardState: n.hard, Install: d.install, Compact: d.compact}
	if d.changedFrom != 0 {
		b.entries = n.log.slice(d.changedFrom, n.log.last().Index)
		b.last = n.log.last().Index
	}
	if d.voted {
		b.vote = n.hard.VotedFor
	}
	d.pending = append(d.pending, b)
	persist.Entries = b.entries
	d.changedFrom, d.cut, d.hardChanged, d.voted = 0, 0, false, false
	d.install, d.compact = SnapshotMeta{}, Position{}
	return persist
}

// sendOrHold sends messages now if their batch is durable, and otherwise holds them until Persisted reports that batch. "after" is the
// batch's number.
func (n *Node) sendOrHold(after uint64, messages []Message) {
	if len(n.disk.pending) == 0 || n.disk.pending[0].number > after {
		n.out.Send = append(n.out.Send, messages...)
		return
	}
	for _, m := range messages {
		n.disk.held = append(n.disk.held, heldMessage{after: after, Message: m})
	}
}

// diskHangs reports whether storage has finished no batch for DiskTimeout.
func (n *Node) diskHangs() bool {
	return n.opts.DiskTimeout > 0 && len(n.disk.pending) > 0 && !n.now.Before(n.disk.waiting.Add(n.opts.DiskTimeout))
}

// Persisted reports that the batch with this number and all before it are durable.
func (n *Node) Persisted(now time.Time, number uint64) Output {
	n.now = now
	saved := 0
	for saved < len(n.disk.pending) && n.disk.pending[saved].number <= number {
		n.batchSaved(n.disk.pending[saved])
		saved++
	}
	n.disk.pending = slices.Delete(n.disk.pending, 0, saved)
	n.disk.waiting = now
	n.release(number)
	if n.role == Leader {
		n.advanceCommit()
	} else {
		n.followCommit()
	}
	return n.take()
}

// release sends the held messages that depend on batches up to number.
func (n *Node) release(number uint64) {
	n.disk.held = slices.DeleteFunc(n.disk.held, func(m heldMessage) bool {
		if m.after > number {
			return false
		}
		n.out.Send = append(n.out.Send, m.Message)
		return true
	})
}

// batchSaved records what one batch made durable: its vote, and those of its entries that were not truncated since.
func (n *Node) batchSaved(b batch) {
	n.disk.durable = max(n.disk.durable, b.last)
	if b.vote != "" {
		n.emit(VoteCast{Term: b.term, Candidate: b.vote})
	}
	if !b.install.IsZero() {
		n.emit(SnapshotInstalled{Term: b.term, Meta: b.install})
	}
	if b.cut != 0 {
		n.emit(LogTruncated{Term: b.term, From: b.cut})
	}
	switch count := len(b.entries); {
	case count == 0:
	case b.leader:
		n.emit(EntriesDurable{Term: b.term, First: b.entries[0].Index, Last: b.entries[count-1].Index})
	default:
		n.emit(EntriesAppended{Term: b.term, Entries: b.entries, Durable: true})
	}
	if b.vote == n.opts.ID && n.role == Candidate && n.hard.Term == b.term {
		n.countVote(n.opts.ID, n.opts.Identity, true)
	}
}

// saveHardState changes term and vote.
func (n *Node) saveHardState(hard HardState) {
	n.disk.voted = hard.VotedFor != "" && hard != n.hard
	n.hard = hard
	n.disk.hardChanged = true
}

// appendEntries adds entries to the end of the log.
func (n *Node) appendEntries(entries ...Entry) {
	n.log.append(entries...)
	n.space.free -= int64(LogBytes(entries))
	if first := entries[0].Index; n.disk.changedFrom == 0 || first < n.disk.changedFrom {
		n.disk.changedFrom = first
	}
	n.useConfigurations(entries)
}

// truncate removes the entry at the index "from" and all after it.
func (n *Node) truncate(from Index) {
	n.log.truncate(from)
	n.truncateConfigurations(from)
	n.disk.durable = min(n.disk.durable, from-1)
	for i := range n.disk.pending {
		n.disk.pending[i].last = min(n.disk.pending[i].last, from-1)
	}
	if n.disk.changedFrom >= from {
		n.disk.changedFrom = 0
	}
	if n.disk.cut == 0 || from < n.disk.cut {
		n.disk.cut = from
	}
}

// replaceLog drops the whole log in favour of a snapshot. The durable index is 0 until storage has saved this change.
func (n *Node) replaceLog(meta SnapshotMeta) {
	n.log = raftLog{compacted: meta.Position}
	n.disk.durable, n.disk.changedFrom, n.disk.cut = 0, 0, 0
	for i := range n.disk.pending {
		n.disk.pending[i].last = 0
	}
	n.disk.install = meta
}

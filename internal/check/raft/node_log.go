package raft

import (
	"fmt"

	"whitewater/internal/evidence/observe"
)

// slot is one index of a node's log. It is unknown if no event reported the entry, or if a leader's snapshot covers it.
type slot struct {
	entry    observe.Entry
	known    bool
	termOnly bool // the entry's checksum is not known
}

func knownSlot(entry observe.Entry) slot { return slot{entry: entry, known: true} }

func (s slot) String() string {
	if s.termOnly {
		return fmt.Sprintf("term %d", s.entry.Term())
	}
	return s.entry.String()
}

// matches reports whether s and other can be the same entry.
func (s slot) matches(other slot) bool {
	switch {
	case !s.known || !other.known:
		return true
	case s.termOnly || other.termOnly:
		return s.entry.Term() == other.entry.Term()
	}
	return s.entry == other.entry
}

// moreSpecific reports whether more is known of s than of other.
func (s slot) moreSpecific(other slot) bool {
	return s.known && (!other.known || other.termOnly && !s.termOnly)
}

// nodeLog is the Raft log of a node, rebuilt from its events. Entries that the node's own snapshots cover stay known.
type nodeLog struct {
	slots     []slot // slots[i] holds index i+1
	compacted uint64 // the node's log begins after this index
	durable   uint64 // entries up to this index are on disk
	committed uint64 // the highest index that any of the node's processes reported as committed
}

func (l *nodeLog) last() uint64 { return uint64(len(l.slots)) }

// at returns the slot of an index, the zero slot if the log does not reach it.
func (l *nodeLog) at(index uint64) slot {
	if index == 0 || index > l.last() {
		return slot{}
	}
	return l.slots[index-1]
}

// copyFrom makes l a copy of other, in the memory that l has.
func (l *nodeLog) copyFrom(other *nodeLog) {
	slots := append(l.slots[:0], other.slots...)
	*l = *other
	l.slots = slots
}

// maxIndex is the highest index that apply accepts. A damaged event with a huge index would otherwise allocate too much memory.
const maxIndex = 1 << 28

// apply changes the log as an event says.
func (l *nodeLog) apply(e observe.Event) {
	if e.Last > maxIndex {
		return
	}
	switch e.Event {
	case observe.EventWipe:
		*l = nodeLog{}
	case observe.EventStart:
		l.recover(e)
	case observe.EventTruncate:
		l.durable = min(l.durable, max(e.From, 1)-1)
		if e.From > 0 && e.From <= l.last() {
			l.resize(e.From - 1)
		}
	case observe.EventAppend:
		l.resize(max(l.last(), e.Last))
		for i, entry := range e.Entries {
			l.slots[e.First-1+uint64(i)] = knownSlot(entry)
		}
		if e.Durable {
			l.durable = max(l.durable, e.Last)
		}
	case observe.EventDurable:
		l.durable = max(l.durable, e.Last)
	case observe.EventCommit:
		l.committed = max(l.committed, e.Last)
	case observe.EventSnapshot:
		l.compacted = max(l.compacted, e.First)
	case observe.EventInstall:
		l.forgetUncommitted()
		l.resize(e.Last)
		l.endWith(e.Last, e.LastTerm)
		l.compacted, l.durable = e.Last, e.Last
	}
}

// recover sets the log to what a start event says. A kill can lose entries. It can also leave changes on disk that no event reported:
// appended or replaced entries, a compaction, an installed snapshot.
func (l *nodeLog) recover(e observe.Event) {
	compacted := max(e.First, 1) - 1
	if compacted > l.compacted || !l.continues(e) {
		l.forgetUncommitted()
	}
	l.compacted, l.durable = compacted, e.Last
	l.resize(e.Last)
	if !l.at(e.Last).known {
		l.endWith(e.Last, e.LastTerm)
	}
}

// continues reports whether the recovered log still has the entries that were reported before. It looks at the highest index that both
// logs have. If the reported entry there has the recovered log's last term, both logs are copies of the same leader's log up to that
// index (Log Matching).
func (l *nodeLog) continues(e observe.Event) bool {
	common := l.at(min(l.last(), e.Last))
	return l.last() == 0 || e.Last == 0 || common.known && common.entry.Term() == e.LastTerm
}

// forgetUncommitted marks the uncommitted slots as unknown, because they may now hold other entries.
func (l *nodeLog) forgetUncommitted() {
	clear(l.slots[min(l.committed, l.last()):])
}

// endWith sets the last slot, of which only the term is known.
func (l *nodeLog) endWith(last, term uint64) {
	if last > 0 {
		l.slots[last-1] = slot{entry: observe.Entry{term}, known: true, termOnly: true}
	}
}

func (l *nodeLog) resize(last uint64) {
	before := l.last()
	if last > uint64(cap(l.slots)) { // this leaves less garbage than append does for long slices
		l.slots = append(make([]slot, 0, max(last, before+before/2)), l.slots...)
	}
	l.slots = l.slots[:last]
	clear(l.slots[min(before, last):])
}

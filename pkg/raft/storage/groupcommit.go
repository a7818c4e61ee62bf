package storage

import (
	"fmt"

	"whitewater/pkg/raft/protocol"
)

// group merges the batches of one call of Log.Persist.
type group struct {
	hard    protocol.HardState
	install *base // takes effect before the entries
	entries []protocol.Entry
	compact *base     // takes effect after them
	terms   termIndex // the log's terms as they will be after this group is written
}

func (g *group) isEmpty(hard protocol.HardState) bool {
	return g.hard == hard && g.install == nil && len(g.entries) == 0 && g.compact == nil
}

// gather checks the batches and combines them.
//
// Persist reports no batch as saved until the whole group is durable. That makes two shortcuts safe:
//   - Only the last batch's hard state is written, ahead of all entries. After a crash, the disk may hold that term and vote without the
//     entries of earlier batches, but it never holds an entry whose term is above the stored term.
//   - If a batch installs a snapshot, the entries of the group's earlier batches are not written.
func (l *Log) gather(batches []protocol.Persist) (group, error) {
	g := group{hard: l.hard, terms: l.terms.clone()}
	for _, b := range batches {
		if g.hard = b.HardState; len(g.hard.VotedFor) > maxNameBytes {
			return g, fmt.Errorf("%w: batch %d: the vote is for an id of %d bytes, at most %d can be stored",
				ErrBatch, b.Number, len(g.hard.VotedFor), maxNameBytes)
		}
		err := l.gatherInstall(&g, b.Install)
		if err == nil {
			err = l.gatherEntries(&g, b.Entries)
		}
		if err == nil {
			err = l.gatherCompact(&g, b.Compact)
		}
		if err != nil {
			return g, fmt.Errorf("batch %d: %w", b.Number, err)
		}
	}
	return g, nil
}

func (l *Log) gatherInstall(g *group, meta protocol.SnapshotMeta) error {
	if meta.IsZero() {
		return nil
	}
	ignore, err := l.snapshots.checkInstall(meta)
	if ignore {
		l.options.Logger.Warn("ignored a snapshot that is not newer than the current one", "index", meta.Index, "term", meta.Term)
		return nil
	}
	if err != nil {
		return err
	}
	if meta.Term > g.hard.Term {
		return fmt.Errorf("%w: cannot install the snapshot at %v in the earlier term %d", ErrBatch, meta.Position, g.hard.Term)
	}
	g.terms.reset(meta.Position)
	g.install = &base{snapshot: meta, compacted: meta.Position, reset: true}
	g.entries, g.compact = nil, nil
	return nil
}

func (l *Log) gatherEntries(g *group, entries []protocol.Entry) error {
	covered := l.snapshots.newestIn(&g.terms).Index
	for i, e := range entries {
		last := g.terms.last
		if e.Index == 0 || e.Index > last+1 || i > 0 && e.Index != last+1 {
			return fmt.Errorf("%w: entry %v cannot follow index %d", ErrBatch, e.Position(), last)
		}
		if e.Index <= covered {
			return fmt.Errorf("%w: entry %v would replace one that the snapshot at index %d covers", ErrBatch, e.Position(), covered)
		}
		if len(e.Data) > maxEntryBytes || !e.Kind.Valid() {
			return fmt.Errorf("%w: entry %v of %v has %d bytes, at most %d can be stored",
				ErrBatch, e.Position(), e.Kind, len(e.Data), maxEntryBytes)
		}
		g.terms.put(e.Position())
	}
	if g.entries == nil {
		g.entries = entries[:len(entries):len(entries)]
	} else {
		g.entries = append(g.entries, entries...)
	}
	return nil
}

// gatherCompact adds a compaction if a durable snapshot covers it.
func (l *Log) gatherCompact(g *group, to protocol.Position) error {
	if to.Index <= g.terms.compacted.Index {
		return nil // already compacted
	}
	snapshot := l.snapshots.newestIn(&g.terms)
	if to.Index > snapshot.Index || !g.terms.holds(to) {
		return fmt.Errorf("%w: cannot compact up to %v: the log has indexes %d to %d, the newest snapshot is at %v",
			ErrBatch, to, g.terms.compacted.Index+1, g.terms.last, snapshot.Position)
	}
	g.terms.compact(to)
	g.compact = &base{snapshot: snapshot, compacted: to}
	return nil
}

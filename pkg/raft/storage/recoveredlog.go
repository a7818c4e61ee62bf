package storage

import (
	"slices"

	"whitewater/pkg/raft/protocol"
)

// recoveredLog is the log as far as recovery has read it. Only the last entries are in memory.
type recoveredLog struct {
	// terms holds the term of every recovered entry. The index just before the first of these entries is called the floor.
	// If old segments were deleted, the entries up to the floor are missing. That is valid only if they were compacted, so recovery
	// fails unless the last base record (which stores how far the log is compacted) has a compacted index at or above the floor.
	terms          termIndex
	configurations []protocol.Entry // all configuration entries in the log
	entries        []protocol.Entry // the newest entries, which are kept in memory
	bytes          int              // protocol.LogBytes of entries
	limit          int              // upper limit for bytes; negative: none
}

func (l *recoveredLog) floor() protocol.Index { return l.terms.compacted.Index }

func (l *recoveredLog) next() protocol.Index { return l.terms.last + 1 }

// inMemory returns the index of the first entry in memory, or of the next one if there is none.
func (l *recoveredLog) inMemory() protocol.Index { return l.next() - protocol.Index(len(l.entries)) }

// reset removes all entries. The log continues after p.
func (l *recoveredLog) reset(p protocol.Position) {
	l.terms.reset(p)
	l.configurations, l.entries, l.bytes = nil, nil, 0
}

// put adds e, replacing any entries from e.Index on. e.Index must not exceed l.next().
func (l *recoveredLog) put(e protocol.Entry) {
	if e.Index <= l.floor() {
		l.reset(protocol.Position{Index: e.Index - 1}) // the log now begins at e; recovery.read sets the term of the floor at the end
	}
	if first := l.inMemory(); e.Index < l.next() {
		kept := max(first, e.Index) - first
		l.bytes -= protocol.LogBytes(l.entries[kept:])
		l.entries = l.entries[:kept]
		l.configurations = slices.DeleteFunc(l.configurations, func(c protocol.Entry) bool { return c.Index >= e.Index })
	}
	l.terms.put(e.Position())
	l.entries = append(l.entries, e)
	l.bytes += protocol.LogBytes([]protocol.Entry{e})
	if e.Kind == protocol.EntryConfiguration {
		l.configurations = append(l.configurations, e)
	}
}

// compact removes the entries up to p, which the log must hold.
func (l *recoveredLog) compact(p protocol.Position) {
	if first := l.inMemory(); p.Index >= first {
		l.forget(int(p.Index - first + 1))
	}
	l.configurations = slices.DeleteFunc(l.configurations, func(c protocol.Entry) bool { return c.Index <= p.Index })
	l.terms.compact(p)
}

// release does nothing until the entries in memory exceed limit bytes. Then it drops the oldest, down to half of the limit.
func (l *recoveredLog) release() {
	if l.limit < 0 || l.bytes <= l.limit {
		return
	}
	count := 0
	for left := l.bytes; left > l.limit/2; count++ {
		left -= protocol.LogBytes(l.entries[count : count+1])
	}
	l.forget(count)
}

// forget removes the first entries from memory. It copies the others, so that the memory is freed.
func (l *recoveredLog) forget(count int) {
	l.bytes -= protocol.LogBytes(l.entries[:count])
	l.entries = slices.Clone(l.entries[count:])
}

// fill writes the log to a recovered state.
func (l *recoveredLog) fill(state *protocol.State) {
	first := l.inMemory()
	state.Entries, state.Older, state.Configurations = l.entries, l.terms.upTo(first-1), nil
	for _, c := range l.configurations {
		if c.Index < first {
			c.Data = slices.Clone(c.Data) // otherwise Data would keep the buffer of its whole batch in memory
			state.Configurations = append(state.Configurations, c)
		}
	}
}

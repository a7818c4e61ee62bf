package protocol

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
)

// raftLog holds the entries that have not been compacted into a snapshot. Only the last ones are in memory. For older
// entries it keeps only where each term ends; storage has the entries themselves. Slices that it has returned stay valid: no entry is
// ever overwritten in place.
type raftLog struct {
	compacted Position   // position of the entry before the first one
	older     []Position // for entries that have left memory: the last position of each term; never changed in place
	entries   []Entry    // the entries in memory; they follow those that "older" describes
	bytes     int        // LogBytes of entries
}

func newLog(compacted Position, older []Position, entries []Entry) (raftLog, error) {
	l := raftLog{compacted: compacted}
	for _, p := range older {
		if p.Index <= l.before().Index || p.Term < l.before().Term {
			return raftLog{}, fmt.Errorf("recovered log: %v follows %v", p, l.before())
		}
		l.older = append(l.older, p)
	}
	for _, e := range entries {
		if e.Index != l.last().Index+1 || e.Term < l.last().Term {
			return raftLog{}, fmt.Errorf("recovered log: entry %v follows %v", e.Position(), l.last())
		}
		l.append(e)
	}
	return l, nil
}

// first returns the index of the first entry, or of the next one if the log has none.
func (l *raftLog) first() Index { return l.compacted.Index + 1 }

// before returns the position before the first entry in memory.
func (l *raftLog) before() Position {
	if n := len(l.older); n > 0 {
		return l.older[n-1]
	}
	return l.compacted
}

// last returns the position of the last entry, or l.compacted if the log has none.
func (l *raftLog) last() Position {
	if len(l.entries) == 0 {
		return l.before()
	}
	return l.entries[len(l.entries)-1].Position()
}

// leftMemory reports whether only storage has the entry at i.
func (l *raftLog) leftMemory(i Index) bool { return l.first() <= i && i <= l.before().Index }

// olderAt returns the index in l.older for the term of entry i.
func (l *raftLog) olderAt(i Index) int {
	at, _ := slices.BinarySearchFunc(l.older, i, func(p Position, i Index) int { return cmp.Compare(p.Index, i) })
	return at
}

// term returns the term of the entry at i, and 0 for index 0. ok is false if i is past the last entry, or if
// 0 < i < l.compacted.Index.
func (l *raftLog) term(i Index) (term Term, ok bool) {
	switch {
	case i == 0:
		return 0, true
	case i == l.compacted.Index:
		return l.compacted.Term, true
	case i < l.compacted.Index || i > l.last().Index:
		return 0, false
	case l.leftMemory(i):
		return l.older[l.olderAt(i)].Term, true
	}
	return l.entries[i-l.before().Index-1].Term, true
}

// position returns the position at index i, whose term the log must know.
func (l *raftLog) position(i Index) Position {
	term, ok := l.term(i)
	if !ok {
		panic(fmt.Sprintf("LogMatching: position %d is outside the log from %v to %v", i, l.compacted, l.last()))
	}
	return Position{Term: term, Index: i}
}

// slice returns the entries from first to last, both included, without those that have left memory. Later appends do not
// change it.
func (l *raftLog) slice(first, last Index) []Entry {
	before := l.before().Index
	first = max(first, before+1)
	if first > last {
		return nil
	}
	from, to := first-before-1, last-before
	return l.entries[from:to:to]
}

// entryOverhead is the approximate size of an entry without its data, in memory and on disk.
const entryOverhead = 48

// DataBytes returns the size of all entries' data.
func DataBytes(entries []Entry) int {
	size := 0
	for _, e := range entries {
		size += len(e.Data)
	}
	return size
}

// LogBytes returns about how many bytes entries take in memory or on disk.
func LogBytes(entries []Entry) int { return DataBytes(entries) + entryOverhead*len(entries) }

// prefix returns the longest prefix that has at most "count" entries and at most "size" bytes of data. The first entry is included even
// if it alone exceeds "size".
func prefix(entries []Entry, count, size int) []Entry {
	end, bytes := 0, 0
	for ; end < min(count, len(entries)); end++ {
		bytes += len(entries[end].Data)
		if end > 0 && bytes > size {
			break
		}
	}
	return entries[:end:end]
}

// extends reports quickly whether l begins with all entries of the earlier log. It checks that both share the same memory, which is never
// overwritten. So it returns false for equal entries that were copied.
func (l *raftLog) extends(earlier raftLog) bool {
	return l.compacted == earlier.compacted && len(earlier.entries) > 0 && len(l.entries) >= len(earlier.entries) && &l.entries[0] == &earlier.entries[0]
}

func (l *raftLog) append(entries ...Entry) {
	if len(l.entries)+len(entries) > cap(l.entries) {
		l.entries = slices.Grow(l.entries, len(l.entries)) // double the capacity: append alone adds only 25%, so it copies more often
	}
	l.entries = append(l.entries, entries...)
	l.bytes += LogBytes(entries)
}

// truncate removes the entry at the index "from" and all after it. It also limits the capacity, so that the next append copies the
// entries and does not overwrite those that others still read.
func (l *raftLog) truncate(from Index) {
	if l.leftMemory(from) {
		before := l.position(from - 1)
		l.entries, l.bytes = nil, 0
		l.older = slices.Clone(l.older[:l.olderAt(from)])
		if before.Index > l.before().Index {
			l.older = append(l.older, before)
		}
		return
	}
	keep := from - l.before().Index - 1
	l.bytes -= LogBytes(l.entries[keep:])
	l.entries = l.entries[:keep:keep]
}

// compact removes the entries up to i.
func (l *raftLog) compact(i Index) {
	at := l.position(i)
	if i < l.before().Index {
		l.older = l.older[l.olderAt(i+1):]
	} else {
		l.dropFromMemory(int(i - l.before().Index))
		l.older = nil
	}
	l.compacted = at
}

// release drops the oldest entries from memory when their total size exceeds limit, until it is at most limit/2. It keeps
// those after upTo. A negative limit keeps all.
func (l *raftLog) release(upTo Index, limit int) {
	most := int(min(upTo, l.last().Index)) - int(l.before().Index)
	if limit < 0 || l.bytes <= limit || most <= len(l.entries)/4 { // freeing a few entries is not worth copying the rest
		return
	}
	count, older := 0, slices.Clone(l.older)
	for left := l.bytes; count < most && left > limit/2; count++ {
		e := l.entries[count]
		left -= LogBytes(l.entries[count : count+1])
		if n := len(older); n > 0 && older[n-1].Term == e.Term {
			older[n-1].Index = e.Index
		} else {
			older = append(older, e.Position())
		}
	}
	l.dropFromMemory(count)
	l.older = older
}

// dropFromMemory removes the first entries in memory. It copies the others, so that the memory is freed.
func (l *raftLog) dropFromMemory(count int) {
	l.bytes -= LogBytes(l.entries[:count])
	l.entries = append(make([]Entry, 0, (len(l.entries)-count)*9/4), l.entries[count:]...) // room to grow until release runs again
}

// firstOfTerm returns the first index in the log with the term of the entry at i.
func (l *raftLog) firstOfTerm(i Index, term Term) Index {
	if i < l.first() {
		return i
	}
	return l.lastUpToTerm(i, term-1) + 1
}

// lastUpToTerm returns the last index at or below i whose term is at most "term", or l.compacted.Index if there is none.
func (l *raftLog) lastUpToTerm(i Index, term Term) Index {
	i = max(l.compacted.Index, min(i, l.last().Index))
	if held := l.slice(l.first(), i); len(held) > 0 && held[0].Term <= term {
		return l.before().Index + Index(sort.Search(len(held), func(k int) bool { return held[k].Term > term }))
	}
	at := sort.Search(len(l.older), func(k int) bool { return l.older[k].Term > term })
	if at == 0 {
		return l.compacted.Index
	}
	return min(i, l.older[at-1].Index)
}

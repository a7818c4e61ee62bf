package storage

import (
	"slices"
	"sort"

	"whitewater/pkg/raft/protocol"
)

// termIndex has the term of each index of the log, in little memory.
type termIndex struct {
	compacted protocol.Position // the log begins after this entry
	last      protocol.Index
	runs      []run // ascending
}

// run is a sequence of entries with the same term. It ends where the next run begins.
type run struct {
	first protocol.Index
	term  protocol.Term
}

func (o *termIndex) clone() termIndex {
	c := *o
	c.runs = slices.Clone(o.runs)
	return c
}

// put adds an entry at p, replacing any entries from p.Index on. p.Index must not exceed o.last+1.
func (o *termIndex) put(p protocol.Position) {
	for len(o.runs) > 0 && o.runs[len(o.runs)-1].first >= p.Index {
		o.runs = o.runs[:len(o.runs)-1]
	}
	if n := len(o.runs); n == 0 || o.runs[n-1].term != p.Term {
		o.runs = append(o.runs, run{p.Index, p.Term})
	}
	o.last = p.Index
}

// upTo returns the last position of each term among the entries up to an index.
func (o *termIndex) upTo(last protocol.Index) []protocol.Position {
	var ends []protocol.Position
	for i, r := range o.runs {
		end := last
		if i+1 < len(o.runs) {
			end = min(last, o.runs[i+1].first-1)
		}
		if end >= r.first && end > o.compacted.Index {
			ends = append(ends, protocol.Position{Term: r.term, Index: end})
		}
	}
	return ends
}

// reset removes all entries. The log continues after p.
func (o *termIndex) reset(p protocol.Position) { *o = termIndex{compacted: p, last: p.Index} }

// compact removes the entries up to p, which must be in the log.
func (o *termIndex) compact(p protocol.Position) {
	o.compacted = p
	kept := sort.Search(len(o.runs), func(i int) bool { return o.runs[i].first > p.Index })
	o.runs = slices.Delete(o.runs, 0, max(kept-1, 0))
}

// holds reports whether the log has an entry at p, or begins directly after p.
func (o *termIndex) holds(p protocol.Position) bool {
	if p.Index <= o.compacted.Index {
		return p == o.compacted
	}
	i := sort.Search(len(o.runs), func(i int) bool { return o.runs[i].first > p.Index })
	return p.Index <= o.last && i > 0 && o.runs[i-1].term == p.Term
}

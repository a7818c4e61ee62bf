package txn

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"whitewater/internal/base/plural"
)

// Guarantee says whose writes a transaction must see. It is weaker than the models, which also order the transactions that it need not see.
type Guarantee uint8

// The guarantees of Bailis et al. (2013), Cerone et al. (2015) and, for processes, Terry et al. (1994).
const (
	MonotonicAtomicView Guarantee = iota // those that its earlier reads have read from
	ReadAtomic                           // those that it reads from
	CausalReads                          // and those that they read from, and so on
	ReadYourWrites                       // the earlier ones of its process
	MonotonicReads                       // those that these have read from
	MonotonicWrites                      // the earlier ones in the process of one that it reads from
	WritesFollowReads                    // those that such a process had read from
	Causal                               // all that any of these steps lead to
)

// ImpliedBy returns a model that gives the guarantee.
func (g Guarantee) ImpliedBy() Model {
	if g.sessions() {
		return "strong-session-snapshot-isolation"
	}
	return SnapshotIsolation
}

func (g Guarantee) sessions() bool { return g >= ReadYourWrites }

// stage is a state of the way back from a reader. It has the stages after a step to a transaction that was read from, and to the one
// before in the process; 0: no such step. The reader must see all transactions that it reaches in the last stage.
type stage struct{ source, previous uint8 }

func (g Guarantee) stages() (anomaly string, stages []stage) {
	switch g {
	case MonotonicAtomicView, ReadAtomic:
		return "fractured-read", []stage{{1, 0}, {}}
	case CausalReads:
		return "causality-violation", []stage{{1, 0}, {1, 0}}
	case ReadYourWrites:
		return "own-write-missed", []stage{{0, 1}, {0, 1}}
	case MonotonicReads:
		return "non-monotonic-read", []stage{{0, 1}, {2, 1}, {}}
	case MonotonicWrites:
		return "non-monotonic-write", []stage{{1, 0}, {0, 2}, {0, 2}}
	case WritesFollowReads:
		return "write-before-read", []stage{{1, 0}, {2, 1}, {}}
	}
	return "causality-violation", []stage{{1, 1}, {1, 1}}
}

// The limit of Missed, in steps of a few nanoseconds, and what remembering an order of two writes counts for.
const (
	sightEffort = 1 << 29
	orderEffort = 256
)

// reached is a transaction on the way back from a reader.
type reached struct {
	txn, parent int32 // parent is an index of sight.way
	since       int32 // the reader's micro-operation that leads to it
	stage       uint8
	bySource    bool
}

// sight is the state of one call of Missed.
type sight struct {
	analysis
	guarantee Guarantee
	stages    []stage
	starts    []int32 // by transaction: its first micro-operation
	previous  []int32 // by transaction: the committed one before it in its process
	source    []int32 // by read: the write of another transaction that it ends with
	place     []int32 // by append: its position in the longest read
	way       []reached
	marks     [][]int32 // by stage and transaction: 1 + the last reader that reached it
	wanted    []int32   // by key: 1 + the last reader of it
	ordered   map[[2]int32]struct{}
	effort    int
}

// Missed looks for a read that breaks a guarantee, in a history in which no key got a value twice. A list must have all appends that its
// reader must see. A register's value must not be older than such a write, in some order of all transactions (Biswas and Enea, 2019).
// The search is not complete if the history is too large, or the context ends.
func Missed(ctx context.Context, h *History, o Options, g Guarantee) (found *Anomaly, complete bool) {
	s := &sight{analysis: analysis{History: h, Options: o, graph: graph{nodes: int32(len(h.txns))}}, guarantee: g, ordered: map[[2]int32]struct{}{}}
	name, stages := g.stages()
	s.stages, s.wanted = stages, make([]int32, len(h.names))
	for range stages {
		s.marks = append(s.marks, make([]int32, len(h.txns)))
	}
	if o.Kind == RWRegister {
		keys := newAnalysis(h, o)
		keys.examineKeys(ctx)
		s.older = keys.older
	}
	s.findSources()
	s.findPrevious()
	complete = true
	for reader := int32(0); int(reader) < len(h.txns) && found == nil && complete; reader++ {
		found, complete = s.examine(reader), s.effort < sightEffort && ctx.Err() == nil
	}
	if found == nil && o.Kind == RWRegister {
		found = s.contradiction()
	}
	if found != nil {
		found.Name, found.Count = name, 1
	}
	return found, complete
}

func (s *sight) findSources() {
	type assignment struct {
		key   Key
		value int64
	}
	writes := map[assignment]int32{}
	s.starts, _ = groupBy(len(s.ops), len(s.txns), func(i int) int32 { return s.ops[i].txn })
	for i, o := range s.ops {
		if o.kind == write && s.txns[o.txn].Outcome != Failed {
			writes[assignment{o.key, o.value}] = int32(i)
		}
	}
	s.source, s.place = filled(nil, len(s.ops)), filled(nil, len(s.ops))
	for key, list := range s.longest {
		for position, value := range list {
			if w, known := writes[assignment{Key(key), value}]; known {
				s.place[w] = int32(position)
			}
		}
	}
	for i, o := range s.ops {
		values := []int64{o.value}
		if o.kind == write {
			continue
		} else if o.kind != readValue {
			values = s.list(o)
		}
		for _, value := range slices.Backward(values) {
			if w, known := writes[assignment{o.key, value}]; known && s.ops[w].txn != o.txn {
				s.source[i] = w
				s.graph.add(edge{from: s.ops[w].txn, to: o.txn, fromOp: w, toOp: int32(i), kind: wr})
				break
			}
		}
	}
}

func (s *sight) findPrevious() {
	byCall := make([]int32, len(s.txns))
	for i := range byCall {
		byCall[i] = int32(i)
	}
	slices.SortStableFunc(byCall, func(x, y int32) int { return cmp.Compare(s.txns[x].Call, s.txns[y].Call) })
	s.previous = filled(nil, len(s.txns))
	latest := map[int]int32{}
	for _, i := range byCall {
		t := s.txns[i]
		if before, known := latest[t.Process]; known && s.guarantee.sessions() && s.txns[before].Return <= t.Call {
			s.previous[i] = before
			s.graph.add(edge{from: before, to: i, kind: precedes, order: processOrder})
		}
		if t.Outcome == OK {
			latest[t.Process] = i
		}
	}
}

// walk finds the way back from a reader.
func (s *sight) walk(reader int32) {
	s.way = append(s.way[:0], reached{txn: reader, parent: none, since: none})
	visit := func(next reached) {
		if mark := &s.marks[next.stage][next.txn]; *mark != reader+1 && next.txn != reader {
			*mark, s.way = reader+1, append(s.way, next)
		}
	}
	for n := int32(0); int(n) < len(s.way); n++ {
		at := s.way[n]
		next := s.stages[at.stage]
		for i := s.starts[at.txn]; i < s.starts[at.txn+1] && next.source != 0; i++ {
			if s.effort++; s.source[i] != none {
				visit(reached{s.ops[s.source[i]].txn, n, i, next.source, true})
			}
		}
		if s.effort++; next.previous != 0 && s.previous[at.txn] != none {
			visit(reached{s.previous[at.txn], n, none, next.previous, false})
		}
	}
}

// examine compares the reads of a transaction with the writes that it must see.
func (s *sight) examine(reader int32) *Anomaly {
	var reads []int32
	for i := s.starts[reader]; i < s.starts[reader+1]; i++ {
		if s.ops[i].kind != write {
			reads, s.wanted[s.ops[i].key] = append(reads, i), reader+1
		}
	}
	if len(reads) == 0 {
		return nil
	}
	s.walk(reader)
	for n, seen := range s.way {
		for w := s.starts[seen.txn]; w < s.starts[seen.txn+1] && int(seen.stage) == len(s.stages)-1; w++ {
			if s.effort++; s.ops[w].kind != write || s.wanted[s.ops[w].key] != reader+1 {
				continue
			}
			s.effort += len(reads)
			for _, r := range reads {
				if s.ops[r].key == s.ops[w].key && (s.guarantee != MonotonicAtomicView || r > seen.since) && s.lacks(r, w) {
					found := &Anomaly{}
					found.Text = s.explainMiss(found, r, w, int32(n))
					return found
				}
			}
		}
	}
	return nil
}

// lacks reports whether a read is certain to have missed a write. For a register it notes which order of the writes the read needs.
func (s *sight) lacks(r, w int32) bool {
	switch read := s.ops[r]; {
	case read.kind == readStray:
		s.effort += len(s.list(read))
		return !slices.Contains(s.list(read), s.ops[w].value)
	case read.kind == readList:
		return s.place[w] == none || int64(s.place[w]) >= read.value
	case s.source[r] == none:
		return s.foundOlder(read)
	}
	pair := [2]int32{s.ops[w].txn, s.ops[s.source[r]].txn}
	if _, known := s.ordered[pair]; !known {
		s.ordered[pair], s.effort = struct{}{}, s.effort+orderEffort
		s.graph.add(edge{from: pair[0], to: pair[1], fromOp: w, toOp: r, kind: ww, inferred: true})
	}
	return false
}

// explainMiss says why a read had to see a write, whose transaction is at an index of the way.
func (s *sight) explainMiss(found *Anomaly, r, w, n int32) string {
	var steps []reached
	for ; n > 0; n = s.way[n].parent {
		if at := s.way[n]; at.bySource || len(steps) == 0 || steps[len(steps)-1].bySource { // one step for a stretch of a process
			steps = append(steps, at)
		}
	}
	reader, why := s.ops[r].txn, "it"
	found.name(s.txns[reader].ID)
	for i, step := range slices.Backward(steps) {
		link := " follows %s in its process"
		if step.bySource {
			link = " read from %s"
		}
		if i > 0 {
			link += ", which"
		}
		why += fmt.Sprintf(link, s.who(step.txn))
		found.name(s.txns[step.txn].ID)
	}
	return fmt.Sprintf("%s %s, but had to see that %s %s: %s.", s.who(reader), s.did(r), s.who(s.ops[w].txn), s.did(w), why)
}

func (a *Anomaly) name(id int) {
	if !slices.Contains(a.Txns, id) {
		a.Txns = append(a.Txns, id)
	}
}

// contradiction returns a cycle with an order of two writes that a read needs, or nil.
func (s *sight) contradiction() *Anomaly {
	edges := s.graph.edges
	g := newAdjacency(s.graph.nodes, len(edges), func(i int) int32 { return edges[i].from }, func(i int) int32 { return edges[i].to })
	component := g.components()
	start := slices.IndexFunc(edges, func(e edge) bool { return e.inferred && component[e.from] == component[e.to] })
	if start < 0 {
		return nil
	}
	arrival := filled(nil, len(s.txns)) // the edge by which a transaction is reached from the end of start
	arrival[edges[start].to] = int32(start)
	for queue := []int32{edges[start].to}; len(queue) > 0; queue = queue[1:] {
		for arc := g.starts[queue[0]]; arc < g.starts[queue[0]+1]; arc++ {
			if to := g.targets[arc]; arrival[to] == none {
				arrival[to], queue = g.arcs[arc], append(queue, to)
			}
		}
	}
	var cycle []edge
	for at := edges[start].from; at != edges[start].to; at = cycle[len(cycle)-1].from {
		cycle = append(cycle, edges[arrival[at]])
	}
	cycle = append(cycle, edges[start])
	slices.Reverse(cycle)
	found := &Anomaly{}
	for _, e := range cycle[:min(len(cycle), shownPremises)] {
		found.name(s.txns[e.from].ID)
		found.Premises = append(found.Premises, s.explainOrder(found, e))
	}
	found.Text = fmt.Sprintf("%s But %s precedes %s.", found.Premises[0], s.who(cycle[0].to), s.who(cycle[0].from))
	found.Premises = found.Premises[1:]
	if len(cycle) > shownPremises {
		found.Premises = append(found.Premises, fmt.Sprintf("%s %s to %s.",
			plural.Count(len(cycle)-shownPremises, "more such step"), plural.Agree(len(cycle)-shownPremises, "leads", "lead"), s.who(cycle[0].from)))
	}
	return found
}

func (s *sight) explainOrder(found *Anomaly, e edge) string {
	if !e.inferred {
		return s.explainEdge(e).Text
	}
	for _, marks := range s.marks {
		clear(marks)
	}
	s.walk(s.ops[e.toOp].txn)
	n := slices.IndexFunc(s.way, func(at reached) bool { return at.txn == e.from && int(at.stage) == len(s.stages)-1 })
	return fmt.Sprintf("%s So %s must come before %s.", s.explainMiss(found, e.toOp, e.fromOp, int32(n)), s.who(e.from), s.who(e.to))
}

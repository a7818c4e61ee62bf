package txn

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
)

// maxPredecessors bounds the earlier transactions from which one transaction learns the order of a register's values in real time.
const maxPredecessors = 8

// registerState examines a register. Its state is 0 before the first write, and else the index of a version plus 1.
//
// Reads do not show the order of the states. Some of it follows from one key alone, in every model that forbids a cycle with an rw:
// state 0 is first, and a transaction's write follows what it read. With the order of a process or of real time, the state in
// which a transaction leaves the register also precedes any other that a later one meets. Such edges are marked with that order.
// The rest is left to an [inference].
type registerState struct {
	*keyState
	readers [][]access // by state
	visits  []visit
	pairs   []pair
}

// visit has the first and the last state of the register in a transaction that has not failed.
type visit struct {
	Txn
	first, last int32
}

// pair says that one state precedes another in the models with an order.
type pair struct {
	before, after int32
	order         order
}

func (r *registerState) examine() {
	states := len(r.versions) + 1
	r.readers = slices.Grow(r.readers[:0], states)[:states]
	for i := range r.readers {
		r.readers[i] = r.readers[i][:0]
	}
	r.visits, r.pairs, r.updaters = r.visits[:0], r.pairs[:0], filled(r.updaters, states)
	r.findOlderValue()
	r.eachTxn(r.transaction)
	for i, v := range r.versions {
		if v.final && r.txns[v.txn].Outcome != Failed {
			r.writes = append(r.writes, unordered{access{v.txn, v.op}, slices.Clone(r.readers[i+1])})
		}
	}
	r.inferByProcess()
	r.inferByTime()
	slices.SortFunc(r.pairs, func(x, y pair) int {
		return cmp.Or(cmp.Compare(x.before, y.before), cmp.Compare(x.order, y.order), cmp.Compare(x.after, y.after))
	})
	r.pairs = slices.Compact(r.pairs)
	var writers []access
	for i, p := range r.pairs {
		writers = append(writers, access{r.versions[p.after-1].txn, r.versions[p.after-1].op})
		if i+1 == len(r.pairs) || r.pairs[i+1].before != p.before || r.pairs[i+1].order != p.order {
			r.overwritten(r.readers[p.before], writers, p.order)
			writers = writers[:0]
		}
	}
}

// findOlderValue decides whether the register has a value from before the history: one that no transaction wrote. If reads find two
// such values, or also find the register unset, somebody else writes it, and none of these values has a known place.
func (r *registerState) findOlderValue() {
	if r.Initial != nil {
		r.older[r.key] = *r.Initial
	}
	if !r.ForeignWrites {
		return
	}
	value, found := int64(0), false
	for _, i := range r.own {
		switch o := r.ops[i]; {
		case o.kind == write:
		case o.kind == readValue && r.find(o.value) != none:
		case o.kind == readList || found && o.value != value:
			return
		default:
			value, found = o.value, true
		}
	}
	if found {
		r.older[r.key] = value
	}
}

// foundOlder reports whether a read has found the value from before the history.
func (a *analysis) foundOlder(read op) bool {
	value, known := a.older[read.key]
	return known && read.kind == readValue && read.value == value
}

// foreignRead returns the state that a read of a value has found which no transaction wrote.
func (r *registerState) foreignRead() int32 {
	if _, known := r.older[r.key]; !known {
		r.foreign++
		return none
	}
	return 0
}

func (r *registerState) precedes(before, after int32, o order) {
	if before != none && after > 0 && before != after && len(r.readers[before]) > 0 {
		r.pairs = append(r.pairs, pair{before, after, o})
	}
}

// transaction judges what one transaction did with the register. next is its first version.
func (r *registerState) transaction(txn int32, ops []int32, next int32) {
	if r.txns[txn].Outcome == Failed {
		return
	}
	first, found, written, read := int32(none), int32(none), int32(none), access{}
	for n, i := range ops {
		o := r.ops[i]
		if o.kind == write {
			next++
			written = next
			continue
		}
		r.reads++
		if n > 0 {
			if earlier := r.ops[ops[n-1]]; earlier.value != o.value || (earlier.kind == readList) != (o.kind == readList) {
				r.inconsistent(access{txn, i}, ops[n-1])
			}
		}
		if state := r.read(access{txn, i}); state != none && written == none {
			r.readers[state] = append(r.readers[state], access{txn, i})
			if found, read = state, (access{txn, i}); first == none {
				first = state
			}
		}
	}
	last := found
	if written != none {
		if last = written; found == none {
			first = written
		} else {
			r.updated(found, read)
			for _, i := range ops {
				r.updates[i] = true
			}
			r.pairs = append(r.pairs, pair{found, written, noOrder})
		}
		r.pairs = append(r.pairs, pair{0, written, noOrder})
	}
	if last != none {
		r.visits = append(r.visits, visit{r.txns[txn], first, last})
	}
}

// read judges a read. It returns the state that it found, or none unless another transaction may have committed that state.
func (r *registerState) read(read access) int32 {
	o := r.ops[read.op]
	if o.kind == readList && r.Initial != nil {
		r.report("garbage-read", uncommitted, func() string {
			return fmt.Sprintf("%s %s, but it began as %d.", r.who(read.txn), r.did(read.op), *r.Initial)
		}, read.txn)
		return none
	} else if o.kind == readList {
		return 0
	}
	i := r.find(o.value)
	if i == none && (r.ForeignWrites || r.foundOlder(o)) {
		return r.foreignRead()
	}
	if !r.legitimate(read.txn, o.value, i) {
		return none
	}
	v := r.versions[i]
	if v.txn == read.txn {
		if v.op > read.op {
			r.futureRead(v)
		}
		return none
	}
	if r.observed(read, v); !v.final {
		return none
	}
	return i + 1
}

// follows records what a visit shows if it comes after another.
func (r *registerState) follows(earlier, later visit, o order) {
	r.precedes(earlier.last, later.first, o)
	r.precedes(earlier.last, later.last, o)
}

func (r *registerState) inferByProcess() {
	slices.SortStableFunc(r.visits, func(x, y visit) int { return cmp.Or(cmp.Compare(x.Process, y.Process), cmp.Compare(x.Call, y.Call)) })
	last := none
	for i, v := range r.visits {
		if last != none && r.visits[last].Process == v.Process && r.visits[last].Return <= v.Call {
			r.follows(r.visits[last], v, processOrder)
		}
		if v.Outcome == OK {
			last = i
		}
	}
}

func (r *registerState) inferByTime() {
	done := slices.DeleteFunc(slices.Clone(r.visits), func(v visit) bool { return v.Outcome != OK })
	slices.SortFunc(done, func(x, y visit) int { return cmp.Compare(x.Return, y.Return) })
	for _, v := range r.visits {
		n := sort.Search(len(done), func(i int) bool { return done[i].Return >= v.Call })
		for _, earlier := range done[max(0, n-maxPredecessors):n] {
			if earlier.Return >= done[n-1].Call { // else it is ordered through the latest
				r.follows(earlier, v, realTimeOrder)
			}
		}
	}
}

package txn

import (
	"cmp"
	"context"
	"fmt"
	"slices"
)

// none stands for no micro-operation, transaction or position.
const none = -1

// version is a write of the key that is being examined.
type version struct {
	value    int64
	op, txn  int32
	previous int32 // the write of the same transaction before it, as an index of the versions
	position int32 // in the longest read of a list
	final    bool  // its transaction does not write the key again
}

// access is a transaction with one of its micro-operations.
type access struct{ txn, op int32 }

// keyState has what lists and registers have in common. Its slices are reused from key to key.
type keyState struct {
	*analysis
	key      Key
	own      []int32   // the micro-operations on the key; those of one transaction are adjacent
	versions []version // in the order of own
	byValue  []int32   // indexes of versions
	updaters []int32   // by state of the key: a committed transaction that read it and then wrote the key
	marks    []int32   // by transaction, for overwritten
	mark     int32
}

// examineKeys reports the anomalies of single keys, and adds the dependencies to the graph.
func (a *analysis) examineKeys(ctx context.Context) {
	starts, grouped := groupBy(len(a.ops), len(a.names), func(i int) int32 { return int32(a.ops[i].key) })
	k := &keyState{analysis: a, marks: make([]int32, len(a.txns))}
	examine := (&listState{keyState: k}).examine
	if a.Kind == RWRegister {
		examine = (&registerState{keyState: k}).examine
	}
	for key := range a.names {
		if ctx.Err() != nil {
			return
		}
		k.key, k.own = Key(key), grouped[starts[key]:starts[key+1]]
		if k.index() {
			examine()
		}
	}
}

// groupBy sorts the numbers below n by their group, stably. Group g is sorted[starts[g]:starts[g+1]].
func groupBy(n, groups int, group func(int) int32) (starts, sorted []int32) {
	starts, sorted = make([]int32, groups+2), make([]int32, n)
	for i := range n {
		starts[group(i)+2]++
	}
	for g := range groups {
		starts[g+2] += starts[g+1]
	}
	for i := range n {
		next := &starts[group(i)+1]
		sorted[*next] = int32(i)
		*next++
	}
	return starts[:groups+1], sorted
}

// index collects the versions of the key, and reports whether the key can be judged.
func (k *keyState) index() bool {
	k.versions, k.byValue = k.versions[:0], k.byValue[:0]
	for _, i := range k.own {
		switch o, n := k.ops[i], int32(len(k.versions)); {
		case o.kind == write && k.Initial != nil && o.value == *k.Initial:
			k.doubt = fmt.Sprintf("%s %s, which is also its first value, so its reads name no writer: write other values", k.who(o.txn), k.did(i))
			return false
		case o.kind == write:
			v := version{value: o.value, op: i, txn: o.txn, previous: none, position: none, final: true}
			if n > 0 && k.versions[n-1].txn == o.txn {
				v.previous, k.versions[n-1].final = n-1, false
			}
			k.versions, k.byValue = append(k.versions, v), append(k.byValue, n)
		case (o.kind == readValue) != (k.Kind == RWRegister) && (o.kind != readList || o.value > 0):
			k.doubt = fmt.Sprintf("%s read something from key %s that does not fit %s: choose the other model", k.who(o.txn), k.name(), k.Kind)
			return false
		}
	}
	slices.SortFunc(k.byValue, func(x, y int32) int { return cmp.Compare(k.versions[x].value, k.versions[y].value) })
	for i := 1; i < len(k.byValue); i++ {
		if x, y := k.versions[k.byValue[i-1]], k.versions[k.byValue[i]]; x.value == y.value {
			k.doubt = fmt.Sprintf("%s and %s both wrote %d to key %s, so its reads name no writer: write each value once", k.who(x.txn), k.who(y.txn), x.value, k.name())
			return false
		}
	}
	return true
}

func (k *keyState) name() string { return k.names[k.key] }

// find returns the index of the version with a value, or none.
func (k *keyState) find(value int64) int32 {
	i, found := slices.BinarySearchFunc(k.byValue, value, func(v int32, value int64) int { return cmp.Compare(k.versions[v].value, value) })
	if !found {
		return none
	}
	return k.byValue[i]
}

// eachTxn calls visit with the micro-operations of each transaction on the key, and with the index of its first version.
func (k *keyState) eachTxn(visit func(txn int32, ops []int32, first int32)) {
	next := int32(0)
	for rest := k.own; len(rest) > 0; {
		txn, first, n := k.ops[rest[0]].txn, next, 0
		for ; n < len(rest) && k.ops[rest[n]].txn == txn; n++ {
			if k.ops[rest[n]].kind == write {
				next++
			}
		}
		visit(txn, rest[:n], first)
		rest = rest[n:]
	}
}

// legitimate reports whether a transaction that may have committed wrote the value that a reader saw. v is its version, or none.
func (k *keyState) legitimate(reader int32, value int64, v int32) bool {
	if v == none {
		k.report("garbage-read", uncommitted, func() string {
			text := fmt.Sprintf("%s read %d in key %s, but no transaction wrote it", k.who(reader), value, k.name())
			if value == 0 && k.Initial == nil {
				text += "; a key that does not exist must be read as null, not as 0"
			}
			return text + "."
		}, reader)
		return false
	}
	writer := k.versions[v].txn
	if k.txns[writer].Outcome == Failed {
		k.report("G1a", committed, func() string {
			return fmt.Sprintf("%s read %d in key %s, but its writer %s was aborted.", k.who(reader), value, k.name(), k.who(writer))
		}, reader, writer)
		return false
	}
	return true
}

// observed records that a read found the state that a version of another transaction left.
func (k *keyState) observed(read access, v version) {
	k.graph.add(edge{from: v.txn, to: read.txn, fromOp: v.op, toOp: read.op, kind: wr})
	if !v.final {
		k.report("G1b", committed, func() string {
			return fmt.Sprintf("%s read key %s as %s left it with %d, but %[3]s went on to write that key again.", k.who(read.txn), k.name(), k.who(v.txn), v.value)
		}, read.txn, v.txn)
	}
}

func (k *keyState) futureRead(v version) {
	k.report("future-read", committed, func() string {
		return fmt.Sprintf("%s read %d in key %s before it wrote that value itself.", k.who(v.txn), v.value, k.name())
	}, v.txn)
}

// inconsistent reports a read that contradicts an earlier micro-operation of its transaction.
func (k *keyState) inconsistent(read access, earlier int32) {
	k.report("internal", snapshot, func() string {
		return fmt.Sprintf("%s %s, but then %s.", k.who(read.txn), k.did(earlier), k.did(read.op))
	}, read.txn)
}

// updated records that a committed transaction wrote the key after it had read one of its states.
func (k *keyState) updated(state int32, read access) {
	other := k.updaters[state]
	if other == none {
		k.updaters[state] = read.txn
		return
	}
	k.report("lost-update", snapshot, func() string {
		return fmt.Sprintf("%s and %s both %s, and both then wrote that key and committed.", k.who(other), k.who(read.txn), k.did(read.op))
	}, other, read.txn)
}

// overwritten adds an anti-dependency from each reader to each writer but itself. A junction keeps the number of edges linear.
// Of the readers that are among the writers only the first gets all its edges: a second one is a lost update.
func (k *keyState) overwritten(readers, writers []access, assumed order) {
	if len(readers) == 0 || len(writers) == 0 {
		return
	}
	k.mark++
	for _, w := range writers {
		k.marks[w.txn] = k.mark
	}
	junction, updater := int32(none), int32(none)
	for _, r := range readers {
		switch writes := k.marks[r.txn] == k.mark; {
		case len(writers) == 1 || writes && updater == none:
			updater = r.txn
			for _, w := range writers {
				k.graph.add(edge{from: r.txn, to: w.txn, fromOp: r.op, toOp: w.op, kind: rw, order: assumed})
			}
		case !writes:
			if junction == none {
				junction = k.graph.junction()
				for _, w := range writers {
					k.graph.add(edge{from: junction, to: w.txn, toOp: w.op, kind: onward})
				}
			}
			k.graph.add(edge{from: r.txn, to: junction, fromOp: r.op, kind: rw, order: assumed})
		}
	}
}

// filled returns a slice of n times none, in the memory of s if that suffices.
func filled(s []int32, n int) []int32 {
	s = slices.Grow(s[:0], n)[:n]
	for i := range s {
		s[i] = none
	}
	return s
}

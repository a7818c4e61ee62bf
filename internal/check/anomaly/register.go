package anomaly

import (
	"cmp"
	"math"
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/check/kv"
	"whitewater/pkg/harness/load"
)

// This file has the rules for a register that lacks a write.

// state is what a register holds.
type state struct {
	found bool
	value string
}

func (s state) String() string {
	if !s.found {
		return "no value"
	}
	return kv.Shorten(s.value)
}

// stateAfter returns what a read has found, or what a write has left.
func stateAfter(op operation) state {
	if op.Kind == load.Get {
		return state{op.Found, op.Output}
	}
	return state{op.Kind != load.Delete, op.Input}
}

// madeBy returns the latest time at which the state of a read can have been written.
func (k *key) madeBy(read operation) int64 {
	sources, latest := k.writersBefore(read.Output, read), int64(math.MinInt64)
	if !read.Found {
		sources = those(k.ops, func(op operation) bool { return op.Kind == load.Delete && op.Call <= read.Return })
	}
	for _, write := range sources {
		same := read.Revision != 0 && read.Revision == write.Revision
		if !same && (retried(write) || read.Found && read.Revision != 0 && write.Revision != 0) { // it may have been applied again
			return load.Forever
		}
		latest = max(latest, write.Return)
	}
	if seen := k.readers[read.Output]; read.Found && len(seen) > 0 && len(k.writers[read.Output]) == 1 { // even if that write got no answer
		return min(latest, slices.MinFunc(seen, func(a, b operation) int { return cmp.Compare(a.Return, b.Return) }).Return)
	}
	return latest
}

// newer returns the writes and reads that had shown a later state before a read began.
func (k *key) newer(read operation) []operation {
	made := k.madeBy(read)
	return those(k.ops, func(op operation) bool {
		later := op.Call > made || k.ordered && read.Found && read.Revision != 0 && op.Revision > read.Revision
		return (changed(op) || isRead(op)) && op.Return < read.Call && later && stateAfter(op) != stateAfter(read)
	})
}

// diverged finds a node that still gives the wrong answer at the end, while another does not.
func (k *key) diverged() *Anomaly {
	own := first(k.finals, func(op operation) bool {
		return isRead(k.wrong) && node(op) == node(k.wrong) && stateAfter(op) == stateAfter(k.wrong)
	})
	for _, other := range k.finals {
		if own != nil && node(other) != node(own) && stateAfter(other) != stateAfter(own) && max(k.madeBy(own), k.madeBy(other)) < k.finals[0].Call {
			return shown(check.KindReplicasDiffer, []operation{own, other}, "in the end %s has %s, and %s has %s", node(own), stateAfter(own), node(other), stateAfter(other))
		}
	}
	return nil
}

// oldValue decides whether a read of a replaced value was stale, or shows a loss.
func (k *key) oldValue() *Anomaly {
	if !isRead(k.wrong) {
		return nil
	}
	newer, old := k.newer(k.wrong), stateAfter(k.wrong)
	if len(newer) == 0 {
		return nil
	}
	repeats := those(k.ops, func(op operation) bool {
		return isRead(op) && op.Call >= k.wrong.Call && stateAfter(op) == old && node(op) == node(k.wrong)
	})
	for i := 0; i < len(repeats); i += 1 + i/4 { // ever fewer, because each try reads the whole history
		read := repeats[i]
		if found := k.stale(read); found != nil && k.madeBy(read) == k.madeBy(k.wrong) && k.builtOnOld(newer) == nil {
			return found
		}
	}
	writes, next := those(newer, changed), k.builtOnOld(newer)
	if len(writes) == 0 || next == nil || k.seenAgain(newer, k.wrong) != nil {
		return nil
	}
	last := writes[len(writes)-1]
	return shown(check.KindLostWrite, []operation{last, next}, "%s was acknowledged, but the key went back to %s, and that write was never seen again", name(last), old)
}

// stale looks for proof that a state which a read has missed has outlived that read.
func (k *key) stale(read operation) *Anomaly {
	newer, old := k.newer(read), stateAfter(read)
	if later := k.seenAgain(newer, read); later != nil && k.madeBy(later) < read.Call {
		return shown(check.KindStaleRead, []operation{read, later}, "the read returned %s, but the newer %s was not lost: %s returned it afterwards",
			old, stateAfter(later), node(later))
	}
	// A log loses nothing within a term. That a write was seen rules out one that was acknowledged and never applied.
	next := first(k.ops, func(op operation) bool { return changed(op) && op.Call > read.Return })
	seen := map[uint64]bool{}
	for _, op := range k.ops {
		if changed(op) {
			seen[op.Expect] = true
		} else {
			seen[op.Revision] = true
		}
	}
	for _, write := range those(newer, changed) {
		if next != nil && write.Term != 0 && next.Term == write.Term && next.Index > write.Index && write.Revision != 0 && seen[write.Revision] {
			return shown(check.KindStaleRead, []operation{write, read, next}, "the read returned %s, but %s was not lost: the log went on after it in the same term", old, name(write))
		}
	}
	return nil
}

// seenAgain returns the first read after an operation that has the value of one of the earlier ones.
func (k *key) seenAgain(earlier []operation, after operation) operation {
	states := map[state]bool{}
	for _, op := range earlier {
		states[stateAfter(op)] = true
	}
	return first(k.ops, func(op operation) bool {
		return isRead(op) && op.Found && op.Call > after.Return && states[stateAfter(op)]
	})
}

// builtOnOld returns an operation which shows that the old value of the wrong read had become the state of the store: a write that found
// it, a write with a revision that was used before, or a final read.
func (k *key) builtOnOld(newer []operation) operation {
	w, made := k.wrong, k.madeBy(k.wrong)
	if !k.finalsAgree() {
		return nil
	}
	reached := slices.MaxFunc(newer, func(a, b operation) int { return cmp.Compare(a.Revision, b.Revision) }).Revision
	for _, op := range k.ops {
		if op.Outcome != load.OK || op.Call < w.Call || retried(op) {
			continue
		}
		if changed(op) && k.ordered && op.Revision != 0 && op.Revision <= reached {
			return op
		}
		again := *w
		if again.Return = op.Return; finds(op, w) {
			if k.madeBy(&again) != made { // the old state may have been written anew
				return nil
			}
			return op
		}
	}
	return nil
}

// finds reports whether a conditional write or a final read has found the same state as a read.
func finds(op, read operation) bool {
	switch {
	case op.Kind == load.Delete:
		return !op.Found && !read.Found
	case op.Kind != load.CAS:
		return op.Final && stateAfter(op) == stateAfter(read)
	case !op.Swapped:
		return read.Found && op.Revision != 0 && op.Revision == read.Revision
	case op.Expect != 0:
		return read.Found && op.Expect == read.Revision
	}
	return op.ExpectValue == read.Output
}

func (k *key) finalsAgree() bool {
	return !slices.ContainsFunc(k.finals, func(op operation) bool {
		return stateAfter(op) != stateAfter(k.finals[0]) || op.Revision != k.finals[0].Revision
	})
}

// reusedRevision finds a write that got a revision which an acknowledged write had already reached.
func (k *key) reusedRevision() *Anomaly {
	gone := those(k.ops, func(op operation) bool { return changed(op) && k.ahead(op) })
	if !changed(k.wrong) || !k.ordered || len(gone) == 0 || !k.finalsAgree() || k.seenAgain(gone, k.wrong) != nil {
		return nil
	}
	// A response can also have a wrong number. A read must confirm that the key had this revision.
	read := first(k.readers[k.wrong.Input], func(op operation) bool { return op.Revision == k.wrong.Revision })
	if read == nil {
		return nil
	}
	last := gone[len(gone)-1]
	return shown(check.KindLostWrite, []operation{last, read}, "%s was acknowledged at revision %d, but the store went back: a later write got revision %d",
		name(last), last.Revision, k.wrong.Revision)
}

package check

import (
	"context"
	"fmt"
	"strings"

	"whitewater/pkg/harness/load"
)

// durability: no acknowledged write is lost. Each of three comparisons can prove a loss:
//
//   - final reads, at each node: the value of a key is not older than any acknowledged write to it. The check compares revisions or, if
//     the system has none, the times of the operations (finalReadByTime);
//   - final logs (durability_logs.go): a majority holds the entry of each acknowledged write;
//   - restarts (durability_restarts.go): a process recovers what the one before it had on disk.
//
// A write of unknown outcome may be present or missing. The final reads also cover the content of snapshots.
func durability(_ context.Context, r *result) string {
	compared := r.finalReads()
	if r.run.Missing&Raftnode != 0 {
		r.judged = compared
		return fmt.Sprintf("%d acknowledged writes are in the final state", r.judged)
	}
	r.finalLogs()
	r.restarts()
	return fmt.Sprintf("%d acknowledged writes are in the final state and in the final logs", r.judged)
}

// changedKey reports whether the operation is an acknowledged write that changed its key.
func changedKey(op load.Operation) bool {
	if op.Outcome != load.OK {
		return false
	}
	switch op.Kind {
	case load.Put, load.Append:
		return true
	case load.CAS:
		return op.Swapped
	case load.Delete:
		return op.Found
	}
	return false
}

// historyByKey groups the history by key.
func (r *Run) historyByKey() map[string][]load.Operation {
	keys := map[string][]load.Operation{}
	for _, op := range r.History {
		keys[op.Key] = append(keys[op.Key], op)
	}
	return keys
}

// finalReads judges the final read of each key. It returns the number of acknowledged writes that it compared.
func (r *result) finalReads() (compared int) {
	keys := r.run.historyByKey()
	for _, key := range sortedKeys(keys) {
		var newest *load.Operation // the acknowledged write with the highest index
		var final []load.Operation
		writes := 0
		for i, op := range keys[key] {
			switch {
			case op.Final && op.Outcome == load.OK:
				final = append(final, op)
			case changedKey(op):
				writes++
				if newest == nil || op.Index > newest.Index {
					newest = &keys[key][i]
				}
			}
		}
		if newest == nil {
			continue
		}
		if len(final) == 0 {
			r.unknown("key %s was written, but has no final read", key)
			continue
		}
		compared += writes
		for _, read := range final {
			if newest.Index == 0 {
				r.finalReadByTime(read, keys[key])
			} else {
				r.finalRead(*newest, read, keys[key])
			}
		}
	}
	return compared
}

// finalRead compares the final read of a key with the newest acknowledged write to that key.
func (r *result) finalRead(newest, final load.Operation, ops []load.Operation) {
	deleted := newest.Kind == load.Delete
	for _, op := range ops {
		deleted = deleted || op.Kind == load.Delete && op.Outcome == load.Unknown
	}
	switch {
	case !final.Found && !deleted:
		r.name(newest)
		r.fail(final.Return, lastNode(final), "key %s does not exist at the end, although %s was acknowledged at %s and no client deleted the key since",
			final.Key, callText(newest), r.run.offset(newest.Return))
	case final.Found && final.Revision != 0 && final.Revision < newest.Index:
		r.name(newest)
		r.fail(final.Return, lastNode(final), "key %s has revision %d at the end, but %s was acknowledged as entry %d at %s: that write is lost",
			final.Key, final.Revision, callText(newest), newest.Index, r.run.offset(newest.Return))
	}
}

// finalReadByTime judges the final read of a key in a system without revisions. An acknowledged write is lost if the read shows neither
// that write nor one that may have replaced it.
func (r *result) finalReadByTime(final load.Operation, ops []load.Operation) {
	for _, op := range ops {
		if !changedKey(op) || op.Kind == load.Delete {
			continue
		}
		if overwritten(op, final, ops) {
			continue
		}
		r.name(op)
		r.fail(final.Return, lastNode(final), "key %s does not show %s, which was acknowledged by %s at %s: that write is lost",
			final.Key, callText(op), lastNode(op), r.run.offset(op.Return))
	}
}

// overwritten reports whether the final read is compatible with an acknowledged write: the read returned the value of that write, or of
// another write that may have taken effect later.
func overwritten(op, final load.Operation, ops []load.Operation) bool {
	switch updatesOf(ops) {
	case onlyAppends:
		return strings.Contains(final.Output, op.Input)
	case mixedUpdates:
		return true // only the search for a linearization can decide this
	}
	for _, other := range ops {
		if !other.Kind.Write() || other.Outcome == load.Failed || other.Return < op.Call {
			continue
		}
		if final.Found && other.Input == final.Output || !final.Found && other.Kind == load.Delete {
			return true
		}
	}
	return false
}

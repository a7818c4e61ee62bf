package kv

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"whitewater/internal/check"
	"whitewater/pkg/harness/load"
)

// Durability returns the check "durability".
func Durability() check.Check {
	return check.Check{
		Name: "durability", Property: "no acknowledged write is lost",
		Needs: "acknowledged writes", From: check.Clients, Examine: durability,
	}
}

// durability: no acknowledged write is lost. The final read of a key, at each node, is not older than any acknowledged write to it. The
// check compares revisions or, if the system has none, the times of the operations (finalReadByTime).
//
// A write of unknown outcome may be present or missing. The final reads also cover the content of snapshots.
func durability(_ context.Context, r *check.Result) string {
	r.Judged = finalReads(r)
	return fmt.Sprintf("%d acknowledged writes are in the final state", r.Judged)
}

// finalReads judges the final read of each key. It returns the number of acknowledged writes that it compared.
func finalReads(r *check.Result) (compared int) {
	keys := HistoryByKey(r.Run)
	for _, key := range slices.Sorted(maps.Keys(keys)) {
		var newest *load.Operation // the acknowledged write with the highest index
		var final []load.Operation
		writes := 0
		for i, op := range keys[key] {
			switch {
			case op.Final && op.Outcome == load.OK:
				final = append(final, op)
			case ChangedKey(op):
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
			r.Unknown("key %s was written, but has no final read", key)
			continue
		}
		compared += writes
		for _, read := range final {
			if newest.Index == 0 {
				finalReadByTime(r, read, keys[key])
			} else {
				finalRead(r, *newest, read, keys[key])
			}
		}
	}
	return compared
}

// finalRead compares the final read of a key with the newest acknowledged write to that key.
func finalRead(r *check.Result, newest, final load.Operation, ops []load.Operation) {
	deleted := newest.Kind == load.Delete
	for _, op := range ops {
		deleted = deleted || op.Kind == load.Delete && op.Outcome == load.Unknown
	}
	switch {
	case !final.Found && !deleted:
		r.Name(newest)
		r.Fail(final.Return, check.LastNode(final), "key %s does not exist at the end, although %s was acknowledged at %s and no client deleted the key since",
			final.Key, CallText(newest), r.Run.Offset(newest.Return))
	case final.Found && final.Revision != 0 && final.Revision < newest.Index:
		r.Name(newest)
		r.Fail(final.Return, check.LastNode(final), "key %s has revision %d at the end, but %s was acknowledged as entry %d at %s: that write is lost",
			final.Key, final.Revision, CallText(newest), newest.Index, r.Run.Offset(newest.Return))
	}
}

// finalReadByTime judges the final read of a key in a system without revisions. An acknowledged write is lost if the read shows neither
// that write nor one that may have replaced it.
func finalReadByTime(r *check.Result, final load.Operation, ops []load.Operation) {
	for _, op := range ops {
		if !ChangedKey(op) || op.Kind == load.Delete {
			continue
		}
		if overwritten(op, final, ops) {
			continue
		}
		r.Name(op)
		r.Fail(final.Return, check.LastNode(final), "key %s does not show %s, which was acknowledged by %s at %s: that write is lost",
			final.Key, CallText(op), check.LastNode(op), r.Run.Offset(op.Return))
	}
}

// overwritten reports whether the final read is compatible with an acknowledged write: the read returned the value of that write, or of
// another write that may have taken effect later.
func overwritten(op, final load.Operation, ops []load.Operation) bool {
	switch UpdatesOf(ops) {
	case OnlyAppends:
		return strings.Contains(final.Output, op.Input)
	case MixedUpdates:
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

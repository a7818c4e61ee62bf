package kv

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/pkg/harness/load"
)

// Durability returns the check "durability".
func Durability() check.Check {
	return check.Check{
		Name: "durability", Needs: "acknowledged writes", From: check.Clients, Examine: durability,
	}
}

// durability: no acknowledged write is lost. The final read of a key, at each node, shows the write or one that may have replaced it. The
// check compares revisions or, if the system has none, the times of the operations. On a key that clients only append to, every
// acknowledged token must be in the value.
//
// A write of unknown outcome may be present or missing. The final reads also cover the content of snapshots.
func durability(_ context.Context, r *check.Result) string {
	unread, example := 0, ""
	for key, ops := range ByKey(r.Run.History) {
		var finals []load.Operation
		writes := 0
		for _, op := range ops {
			if op.Final && op.Outcome == load.OK {
				finals = append(finals, op)
			} else if ChangedKey(op) {
				writes++
			}
		}
		switch {
		case writes == 0:
		case len(finals) == 0:
			unread, example = unread+1, cmp.Or(example, key)
		default:
			r.Judged += writes
			finalReads(r, finals, ops)
		}
	}
	if unread == 1 {
		r.Unknown("key %s was written, but has no final read", example)
	} else if unread > 1 {
		r.Unknown("key %s and %s were written, but have no final read", example, plural.Count(unread-1, "other"))
	}
	return fmt.Sprintf("%s %s in the final state", plural.Count(r.Judged, "acknowledged write"), plural.Agree(r.Judged, "is", "are"))
}

// finalReads reports the acknowledged writes that a final read of their key proves lost.
func finalReads(r *check.Result, finals, ops []load.Operation) {
	var lacks []func(load.Operation) bool
	for _, final := range finals {
		lacks = append(lacks, lostBy(final, ops))
		r.Observed.Answer(&final)
	}
	for i, final := range finals {
		sound := sync.OnceValue(func() bool { return accountedFor(final, ops) })
		for _, op := range ops {
			if !ChangedKey(op) || !lacks[i](op) {
				continue
			}
			kind, why := check.KindLostWrite, ""
			other := slices.IndexFunc(lacks, func(lost func(load.Operation) bool) bool { return !lost(op) })
			if !sound() || other >= 0 && check.LastNode(finals[other]) == check.LastNode(final) {
				kind = ""
			} else if other >= 0 {
				kind, why = check.KindReplicasDiffer, fmt.Sprintf("in the end %s answers %s, and %s answers %s",
					check.LastNode(final), Describe(final), check.LastNode(finals[other]), Describe(finals[other]))
			}
			r.LoseAs(kind, why, op, final.Return, "%s was acknowledged%s, but that write is lost: the final read%s at %s was %s",
				CallText(op), words(" by", check.LastNode(op))+atRevision(op.Revision), words(" from", check.LastNode(final)), r.Run.Offset(final.Return), Describe(final))
		}
	}
}

// accountedFor reports whether a read shows nothing but writes that may have taken effect. If not, a missing write may have been garbled,
// or replaced by a refused one.
func accountedFor(read load.Operation, ops []load.Operation) bool {
	written, lastWrite, lastRefusedDelete := map[string]bool{"": true}, int64(0), int64(-1)
	for _, op := range ops {
		written[op.Input] = written[op.Input] || ChangedKey(op) || op.Outcome == load.Unknown
		if ChangedKey(op) && op.Kind != load.Delete {
			lastWrite = max(lastWrite, op.Call)
		} else if op.Kind == load.Delete && (op.Outcome == load.Failed || len(op.Attempts) > 1) {
			lastRefusedDelete = max(lastRefusedDelete, op.Return)
		}
	}
	if !read.Found {
		return lastRefusedDelete < lastWrite
	}
	return written[read.Output] || !slices.ContainsFunc(strings.SplitAfter(read.Output, ";"), func(token string) bool { return !written[token] })
}

// lostBy returns a function that reports whether a final read proves an acknowledged write lost.
func lostBy(final load.Operation, ops []load.Operation) func(load.Operation) bool {
	var proofs []func(write load.Operation) bool
	updates := UpdatesOf(ops)
	if updates == OnlyAppends {
		proofs = append(proofs, lostToken(final))
	}
	if slices.ContainsFunc(ops, func(op load.Operation) bool { return ChangedKey(op) && op.Index != 0 }) {
		proofs = append(proofs, lostByRevision(final, ops))
	} else if updates == NoAppends { // with mixed updates, only the search for a linearization can decide
		proofs = append(proofs, lostByTime(final, ops))
	}
	return func(write load.Operation) bool {
		return slices.ContainsFunc(proofs, func(lost func(load.Operation) bool) bool { return lost(write) })
	}
}

// lostToken: the value lacks the token of an append.
func lostToken(final load.Operation) func(load.Operation) bool {
	has := map[string]bool{}
	for token := range strings.SplitAfterSeq(final.Output, ";") {
		has[token] = true
	}
	return func(write load.Operation) bool {
		if strings.HasSuffix(write.Input, ";") {
			return !has[write.Input]
		}
		return !strings.Contains(final.Output, write.Input)
	}
}

// lostByRevision: the value is older than the write, or the key is absent and no delete can have come after the write.
func lostByRevision(final load.Operation, ops []load.Operation) func(load.Operation) bool {
	if final.Found {
		return func(write load.Operation) bool { return final.Revision != 0 && write.Index > final.Revision }
	}
	deleted := uint64(0)
	for _, op := range ops {
		if op.Kind == load.Delete && op.Outcome == load.Unknown {
			deleted = math.MaxUint64
		} else if op.Kind == load.Delete && ChangedKey(op) {
			deleted = max(deleted, op.Index)
		}
	}
	return func(write load.Operation) bool { return write.Index > deleted }
}

// lostByTime: every write that explains the read had ended before this write began.
func lostByTime(final load.Operation, ops []load.Operation) func(load.Operation) bool {
	explained := int64(math.MinInt64)
	for _, op := range ops {
		explains := final.Found && op.Input == final.Output || !final.Found && op.Kind == load.Delete
		if explains && op.Kind.Write() && op.Outcome != load.Failed {
			explained = max(explained, op.Return)
		}
	}
	return func(write load.Operation) bool { return write.Kind != load.Delete && explained < write.Call }
}

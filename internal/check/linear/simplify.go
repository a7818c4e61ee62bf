package linear

import (
	"slices"
	"strings"

	"whitewater/internal/check/kv"
	"whitewater/pkg/harness/load"
)

// simplify prepares the operations of one key for the search, which takes much longer with each write of unknown outcome. It
// does not change whether the history is linearizable:
//
//   - failed operations, and reads without a response, are removed;
//   - an unknown write whose value was read took effect before that read ended, at the revision that the read returned;
//   - an unknown append that was not read is removed, as it can have come after all reads;
//   - an unknown put or compare-and-set that was not read is removed if no other operation can have noticed it.
//
// On keys that clients both append to and overwrite, or write a value to twice, or whose values cannot be split into tokens, only the
// first rule applies. The result overwrites ops.
func simplify(ops []load.Operation) []load.Operation {
	ops = withoutFailed(ops)
	if !uniqueValues(recorded(ops)) {
		return ops
	}
	var seen map[string]sighting
	removable := true
	switch kv.UpdatesOf(ops) {
	case kv.OnlyAppends:
		if !separable(ops) {
			return ops
		}
		seen = tokensRead(ops)
	case kv.NoAppends:
		seen, removable = valuesRead(ops), unnoticed(ops)
	case kv.MixedUpdates:
		return ops
	}
	return slices.DeleteFunc(ops, func(op load.Operation) bool {
		_, read := seen[op.Input]
		return op.Outcome == load.Unknown && op.Input != "" && !read && removable
	})
}

// withoutFailed removes operations that had no effect and returned nothing.
func withoutFailed(ops []load.Operation) []load.Operation {
	return slices.DeleteFunc(ops, func(op load.Operation) bool { return void(&op) })
}

// sighting says that a value was in the store by a certain time.
type sighting struct {
	by       int64  // end of the first read that returned the value
	revision uint64 // revision of the write that stored the value; 0: not known
}

// see records that a read returned the value. The read ended at time "by". The value was written at the given revision; 0: not known.
func see(seen map[string]sighting, value string, by int64, revision uint64) {
	s, known := seen[value]
	if !known || by < s.by {
		s.by = by
	}
	if revision != 0 {
		s.revision = revision
	}
	seen[value] = s
}

// tokensRead returns the tokens that clients read from an append-only key. It also changes ops; see narrow. Tokens appear in a value in
// the order of their appends. So when an append was acknowledged, all tokens to the left of its token were already stored.
func tokensRead(ops []load.Operation) map[string]sighting {
	seen, acknowledged := map[string]sighting{}, map[string]int64{}
	for _, op := range ops {
		if op.Kind == load.Append && op.Outcome == load.OK {
			acknowledged[op.Input] = op.Return
		}
	}
	for _, op := range ops {
		if op.Kind != load.Get || op.Output == "" {
			continue
		}
		by, last := op.Return, lastToken(op.Output)
		for _, token := range slices.Backward(strings.SplitAfter(op.Output, ";")) {
			revision := uint64(0)
			if token == last { // the read returns the revision of the last append
				revision = op.Revision
			}
			see(seen, token, by, revision)
			if end, ok := acknowledged[token]; ok {
				by = min(by, end)
			}
		}
	}
	narrow(ops, seen)
	return seen
}

// valuesRead returns the values that clients read from a key without appends. It also changes ops; see narrow.
func valuesRead(ops []load.Operation) map[string]sighting {
	seen := map[string]sighting{}
	for _, op := range ops {
		if op.Kind == load.Get && op.Found {
			see(seen, op.Output, op.Return, op.Revision)
		}
	}
	narrow(ops, seen)
	return seen
}

// narrow marks each write of unknown outcome as successful if a read returned its value. The write gets its return time and revision from
// the map "seen".
func narrow(ops []load.Operation, seen map[string]sighting) {
	for i := range ops {
		op := &ops[i]
		s, read := seen[op.Input]
		if op.Outcome != load.Unknown || op.Input == "" || !read {
			continue
		}
		// If the value was read before the write began, the outcome stays unknown, and the search finds the contradiction.
		if s.by >= op.Call {
			op.Return, op.Revision = s.by, s.revision
			op.Outcome, op.Swapped = load.OK, op.Kind == load.CAS
		}
	}
}

// unnoticed reports whether unknown writes that were never read are also invisible to all other operations. This needs two things: no
// delete found the key, and each compare-and-set saw a revision or value from a known write. If a refusal names no revision,
// an unknown write may be its reason.
func unnoticed(ops []load.Operation) bool {
	made, values := map[uint64]bool{}, map[string]bool{}
	for _, op := range ops {
		if op.Outcome == load.OK && (op.Kind == load.Put || op.Kind == load.CAS && op.Swapped) {
			made[op.Revision], values[op.Input] = true, true
		}
	}
	return !slices.ContainsFunc(ops, func(op load.Operation) bool {
		switch op.Kind {
		case load.Delete:
			return op.Outcome == load.OK && op.Found
		case load.CAS:
			compared := op.Revision
			if op.Swapped {
				compared = op.Expect
			}
			if op.Outcome == load.OK && op.Revision == 0 && (op.Expect == 0 || !op.Swapped) {
				return !op.Swapped || op.ExpectValue != "" && !values[op.ExpectValue]
			}
			return op.Outcome == load.OK && compared != 0 && !made[compared]
		}
		return false
	})
}

package kv

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/pkg/harness/load"
)

// ExactlyOnce returns the check "exactly-once".
func ExactlyOnce() check.Check {
	return check.Check{
		Name: "exactly-once", Needs: "acknowledged appends and a final read of their key", From: check.Clients, Examine: exactlyOnce,
	}
}

// exactlyOnce: a write takes effect once, however often it is retried.
//
// The check reads append-only keys. Each append adds a token of its own to the value. No value contains a token twice. The final
// value contains every acknowledged token, no value contains a refused one, and a token of unknown outcome may be present or
// missing.
//
// Two acknowledged writes never have the same log entry. One write may be in the log twice, because only its effect counts.
func exactlyOnce(_ context.Context, r *check.Result) string {
	history := r.Run.History
	entries := map[uint64]*load.Operation{}
	for i, op := range history {
		if !ChangedKey(op) || op.Index == 0 {
			continue
		}
		if other, taken := entries[op.Index]; taken {
			r.Name(*other, op)
			r.Fail(op.Return, check.LastNode(op), "%s and %s were both acknowledged as entry %d", CallText(op), CallText(*other), op.Index)
		}
		entries[op.Index] = &history[i]
	}
	r.Idle = len(history) > 0 && !slices.ContainsFunc(history, func(op load.Operation) bool { return op.Kind == load.Append })
	var first load.Operation
	missing := 0
	for _, ops := range ByKey(history) {
		if UpdatesOf(ops) != OnlyAppends {
			continue
		}
		tokensOnce(r, ops)
		for _, op := range missingTokens(r, ops) {
			if missing++; missing == 1 || op.Return < first.Return {
				first = op
			}
		}
	}
	if missing > 0 {
		r.Fail(first.Return, check.LastNode(first), "acknowledged appends are missing at the end: %d; the check durability lists them", missing)
	}
	return fmt.Sprintf("%s %s key exactly once", plural.Count(r.Judged, "acknowledged append"), plural.Agree(r.Judged, "is in its", "are in their"))
}

// missingTokens returns the acknowledged appends to one key that some final read lacks.
func missingTokens(r *check.Result, ops []load.Operation) (missing []load.Operation) {
	var finals []func(load.Operation) bool
	for _, op := range ops {
		if op.Final && op.Outcome == load.OK {
			finals = append(finals, lostToken(op))
			r.Observed.Answer(&op)
		}
	}
	for _, op := range ops {
		if len(finals) == 0 || !ChangedKey(op) {
			continue
		}
		r.Judged++
		if slices.ContainsFunc(finals, func(lost func(load.Operation) bool) bool { return lost(op) }) {
			missing = append(missing, op)
		}
	}
	return missing
}

// token is what the reads of a key have shown of one token.
type token struct {
	append   *load.Operation // nil: no client appended it
	read     *load.Operation // the latest read that had it
	reported bool
}

// tokensOnce judges every read of a key that clients only append to. A wrong token is reported at the first read that shows it.
func tokensOnce(r *check.Result, ops []load.Operation) {
	tokens := map[string]token{}
	for i := range ops {
		if ops[i].Kind == load.Append {
			tokens[ops[i].Input] = token{append: &ops[i]}
		}
	}
	for i := range ops {
		read := &ops[i]
		if read.Kind != load.Get || read.Outcome != load.OK {
			continue
		}
		for text := range strings.SplitAfterSeq(read.Output, ";") {
			t := tokens[text]
			if text == "" || t.reported {
				continue
			}
			t.reported = t.report(r, text, read)
			t.read = read
			tokens[text] = t
		}
	}
}

// report judges that a read has the token, and returns whether that is wrong.
func (t token) report(r *check.Result, text string, read *load.Operation) bool {
	switch op := t.append; {
	case op == nil:
		r.Name(*read)
		r.Fail(read.Return, check.LastNode(*read), "client %s read %q in key %s, but no client appended it", read.Client, text, read.Key)
		r.Classify(check.KindUnwrittenValue, "")
	case op.Outcome == load.Failed:
		r.Name(*op, *read)
		r.Fail(read.Return, check.LastNode(*read), "client %s read %q in key %s, but its append was refused at %s", read.Client, text, read.Key, r.Run.Offset(op.Return))
		r.Classify(check.KindRefusedWrite, "")
	case t.read == read:
		r.Name(*op, *read)
		r.Fail(read.Return, check.LastNode(*read), "client %s read %q twice in key %s: the append at %s took effect more than once (attempts: %d)",
			read.Client, text, read.Key, r.Run.Offset(op.Call), len(op.Attempts))
		r.Classify(check.KindAppliedTwice, "")
	default:
		return false
	}
	return true
}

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

// ExactlyOnce returns the check "exactly-once".
func ExactlyOnce() check.Check {
	return check.Check{
		Name: "exactly-once", Property: "a write takes effect once, however often it is retried",
		Needs: "acknowledged appends and a final read of their key", From: check.Clients, Examine: exactlyOnce,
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
	entries := map[uint64]load.Operation{}
	for _, op := range r.Run.History {
		if !ChangedKey(op) || op.Index == 0 {
			continue
		}
		if other, taken := entries[op.Index]; taken {
			r.Name(other, op)
			r.Fail(op.Return, check.LastNode(op), "%s and %s were both acknowledged as entry %d", CallText(op), CallText(other), op.Index)
		}
		entries[op.Index] = op
	}
	r.Idle = len(r.Run.History) > 0 && !slices.ContainsFunc(r.Run.History, func(op load.Operation) bool { return op.Kind == load.Append })
	keys := HistoryByKey(r.Run)
	for _, key := range slices.Sorted(maps.Keys(keys)) {
		if UpdatesOf(keys[key]) == OnlyAppends {
			tokensOnce(r, key, keys[key])
		}
	}
	return fmt.Sprintf("%d acknowledged appends are in their key exactly once", r.Judged)
}

// tokensOnce judges every read of a key that clients only append to.
func tokensOnce(r *check.Result, key string, ops []load.Operation) {
	appends := map[string]load.Operation{} // by token
	for _, op := range ops {
		if op.Kind == load.Append {
			appends[op.Input] = op
		}
	}
	judged := map[string]bool{} // acknowledged tokens
	for _, read := range ops {
		if read.Kind != load.Get || read.Outcome != load.OK {
			continue
		}
		count := readTokens(r, key, read, appends)
		if !read.Final {
			continue
		}
		for _, token := range slices.Sorted(maps.Keys(appends)) {
			op := appends[token]
			if op.Outcome != load.OK {
				continue
			}
			judged[token] = true
			if count[token] == 0 {
				r.Name(op)
				r.Fail(read.Return, check.LastNode(read), "%q is missing in key %s at the end, although it was acknowledged at %s", token, key, r.Run.Offset(op.Return))
			}
		}
	}
	r.Judged += len(judged)
}

// readTokens judges the tokens in one value and counts them.
func readTokens(r *check.Result, key string, read load.Operation, appends map[string]load.Operation) map[string]int {
	count := map[string]int{}
	for token := range strings.SplitAfterSeq(read.Output, ";") {
		if token == "" {
			continue
		}
		count[token]++
		op, known := appends[token]
		switch {
		case !known:
			r.Name(read)
			r.Fail(read.Return, check.LastNode(read), "client %s read %q in key %s, but no client appended it", read.Client, token, key)
		case op.Outcome == load.Failed:
			r.Name(op, read)
			r.Fail(read.Return, check.LastNode(read), "client %s read %q in key %s, but its append was refused at %s", read.Client, token, key, r.Run.Offset(op.Return))
		case count[token] == 2:
			r.Name(op, read)
			r.Fail(read.Return, check.LastNode(read), "client %s read %q twice in key %s: the append at %s took effect more than once (attempts: %d)",
				read.Client, token, key, r.Run.Offset(op.Call), len(op.Attempts))
		}
	}
	return count
}

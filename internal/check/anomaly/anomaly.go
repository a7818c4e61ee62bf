package anomaly

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/check/kv"
	"whitewater/pkg/harness/load"
)

// Anomaly is what the history shows about a wrong response.
type Anomaly struct {
	Kind  string // a constant of package check
	Why   string
	Proof []load.Operation
}

type operation = *load.Operation

// key is the history of one key, with its first wrong response.
type key struct {
	wrong   operation
	ops     []operation            // by the time of their call
	writers map[string][]operation // by value or token, also those that were refused
	readers map[string][]operation // by value
	finals  []operation
	appends bool
	ordered bool // a higher revision is a later state: no delete can have restarted the count
}

// Of names the first response of a key that no order explains, or returns nil. ops are all operations on the key, also the refused ones.
func Of(wrong load.Operation, ops []load.Operation) *Anomaly {
	k := &key{wrong: &wrong, writers: map[string][]operation{}, readers: map[string][]operation{}, ordered: true}
	updates := kv.UpdatesOf(ops)
	k.appends = updates == kv.OnlyAppends
	for i := range ops {
		k.ops = append(k.ops, &ops[i])
	}
	slices.SortStableFunc(k.ops, func(a, b operation) int { return cmp.Compare(a.Call, b.Call) })
	for _, op := range k.ops {
		k.index(op)
	}
	if wrong.Outcome != load.OK || k.appends && slices.ContainsFunc(k.ops, k.unclearToken) {
		return nil
	}
	if updates == kv.MixedUpdates {
		return newMixed(k).name()
	}
	rules := []func() *Anomaly{k.unwritten, k.misapplied, k.diverged, k.twoRevisions, k.extraRevision, k.oldValue, k.reusedRevision}
	if k.appends {
		rules = []func() *Anomaly{k.unwritten, k.misapplied, k.missingToken}
	}
	for _, rule := range rules {
		if found := rule(); found != nil {
			return found
		}
	}
	return nil
}

func (k *key) index(op operation) {
	switch {
	case op.Kind == load.Delete:
		k.ordered = k.ordered && (op.Revision != 0 || refused(op))
	case op.Kind.Write():
		k.writers[op.Input] = append(k.writers[op.Input], op)
	case isRead(op):
		if op.Found {
			k.readers[op.Output] = append(k.readers[op.Output], op)
		}
		if op.Final {
			k.finals = append(k.finals, op)
		}
	}
}

// unclearToken reports whether a value cannot tell that it has an append.
func (k *key) unclearToken(op operation) bool {
	return op.Kind == load.Append && (!strings.HasSuffix(op.Input, ";") || strings.Count(op.Input, ";") > 1 || len(k.writers[op.Input]) > 1)
}

// parts returns the written values that an operation has read.
func (k *key) parts(op operation) []string {
	switch {
	case !isRead(op) || !op.Found:
		return nil
	case !k.appends:
		return []string{op.Output}
	}
	return slices.DeleteFunc(strings.SplitAfter(op.Output, ";"), func(token string) bool { return token == "" })
}

// times counts how often an operation has read a written value.
func (k *key) times(op operation, part string) (n int) {
	if !strings.Contains(op.Output, part) {
		return 0
	}
	for _, p := range k.parts(op) {
		if p == part {
			n++
		}
	}
	return n
}

// writersBefore returns the writes of a value that had begun when a read ended.
func (k *key) writersBefore(part string, read operation) []operation {
	all := k.writers[part]
	n, _ := slices.BinarySearchFunc(all, read.Return+1, func(op operation, at int64) int { return cmp.Compare(op.Call, at) })
	return all[:n]
}

func isRead(op operation) bool { return op.Kind == load.Get && op.Outcome == load.OK }

func changed(op operation) bool { return kv.ChangedKey(*op) }

// refused reports whether the client of a write was told that it had changed nothing.
func refused(op operation) bool { return op.Kind.Write() && op.Outcome != load.Unknown && !changed(op) }

// retried reports whether a write was sent again after an attempt that may have taken effect.
func retried(op operation) bool {
	i := slices.IndexFunc(op.Attempts, func(a load.Attempt) bool { return a.Outcome == load.Unknown })
	return op.Kind.Write() && i >= 0 && i < len(op.Attempts)-1
}

func first(ops []operation, fits func(operation) bool) operation {
	if i := slices.IndexFunc(ops, fits); i >= 0 {
		return ops[i]
	}
	return nil
}

func those(ops []operation, fits func(operation) bool) []operation {
	return slices.DeleteFunc(slices.Clone(ops), func(op operation) bool { return !fits(op) })
}

func shown(kind string, proof []operation, format string, args ...any) *Anomaly {
	a := &Anomaly{Kind: kind, Why: fmt.Sprintf(format, args...)}
	for _, op := range proof {
		a.Proof = append(a.Proof, *op)
	}
	return a
}

// name returns a write as in `the compare-and-set to "b"`.
func name(write operation) string {
	switch write.Kind {
	case load.Delete:
		return "a delete"
	case load.CAS:
		return "the compare-and-set to " + kv.Shorten(write.Input)
	case load.Append:
		return "the append of " + kv.Shorten(write.Input)
	}
	return "the write of " + kv.Shorten(write.Input)
}

func node(op operation) string { return cmp.Or(check.LastNode(*op), "the cluster") }

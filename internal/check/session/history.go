package session

import (
	"fmt"
	"iter"
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/check/kv"
	"whitewater/internal/check/ledger"
	"whitewater/pkg/harness/load"
)

// key is what was written to one key.
type key struct {
	writes                 map[string]*load.Operation // by value or token: all that may have taken effect
	refused                map[string]*load.Operation // the others
	lastRead               map[string]int64           // by value: when its last read began
	latest                 *load.Operation            // the last read
	appends, puts, deletes bool
	ambiguous              bool // a read does not tell which writes it saw
}

// keysOf returns every key of a history.
func keysOf(history []load.Operation) map[string]*key {
	keys := map[string]*key{}
	for i := range history {
		op := &history[i]
		k := keys[op.Key]
		if k == nil {
			k = &key{writes: map[string]*load.Operation{}, refused: map[string]*load.Operation{}, lastRead: map[string]int64{}}
			keys[op.Key] = k
		}
		k.deletes = k.deletes || op.Kind == load.Delete && op.Outcome != load.Failed
		if ledger.MayWrite(op) {
			k.appends, k.puts = k.appends || op.Kind == load.Append, k.puts || op.Kind != load.Append
			k.ambiguous = k.ambiguous || k.writes[op.Input] != nil
			k.writes[op.Input] = op
		} else if op.Kind.Write() && op.Kind != load.Delete {
			k.refused[op.Input] = op
		} else if ledger.IsRead(op) {
			k.latest, k.lastRead[op.Output] = op, max(k.lastRead[op.Output], op.Call)
		}
		k.ambiguous = k.ambiguous || k.appends && (k.puts || k.deletes)
	}
	return keys
}

// kindOfSurplus names a read of a value that no write may have stored.
func (k *key) kindOfSurplus(part string, read *load.Operation) string {
	switch write := k.refused[part]; {
	case write != nil && write.Call <= read.Return:
		return check.KindRefusedWrite
	case !k.appends && !k.puts && len(k.refused) > 0: // the value may consist of several refused appends
		return ""
	}
	return check.KindUnwrittenValue
}

// tells reports whether an operation is a read that tells which writes it saw.
func (k *key) tells(op *load.Operation) bool {
	return ledger.IsRead(op) && !k.ambiguous && (op.Found || !k.deletes)
}

// parts yields the written values that a read shows.
func (k *key) parts(read *load.Operation) iter.Seq[string] {
	return func(yield func(string) bool) {
		if !k.appends && read.Found {
			yield(read.Output)
			return
		}
		for token := range strings.SplitAfterSeq(read.Output, ";") {
			if token != "" && !yield(token) {
				return
			}
		}
	}
}

func describe(op *load.Operation) string {
	return fmt.Sprintf("%s at %s: %s", op.Client, check.LastNode(*op), kv.Describe(*op))
}

// accuse reports a read, with the earlier operation that it contradicts.
func accuse(r *check.Result, read, earlier *load.Operation) {
	r.Fail(read.Return, check.LastNode(*read), "%s, after its own %s at %s", describe(read), kv.Describe(*earlier), r.Run.Offset(earlier.Return))
	r.Name(*read, *earlier)
}

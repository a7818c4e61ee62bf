package linear

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/anishathalye/porcupine"

	"whitewater/internal/check/kv"
	"whitewater/pkg/harness/load"
)

// Limits on the work to explain a contradiction.
const (
	explainTime    = 2 * time.Second
	maxCandidates  = 20 // how many values to try in place of the unexplained response
	briefTime      = 500 * time.Millisecond
	maxBriefSearch = 2000 // operations
	maxDrawn       = 200  // of a key with more operations, the picture shows the smallest part
)

// smallestPart leaves out operations as long as the rest is still not linearizable. It returns the rest, ordered by call time. Removing
// operations with [without] never makes a linearizable history non-linearizable. So a contradiction in the rest proves one in the whole
// history.
func (s *search) smallestPart(ops []load.Operation) []load.Operation {
	if kv.UpdatesOf(ops) == kv.NoAppends && slices.ContainsFunc(ops, unclear) {
		if puts := asPuts(ops); decide(puts) == porcupine.Illegal {
			ops = puts
		}
	}
	deadline := time.Now().Add(explainTime)
	for size := len(ops) / 2; size > 0; size /= 2 {
		for first := 0; first < len(ops) && time.Now().Before(deadline); {
			ids := map[int]bool{}
			for _, op := range ops[first:min(first+size, len(ops))] {
				ids[op.ID] = true
			}
			if rest := without(ops, ids); len(rest) < len(ops) && s.briefly(rest) == porcupine.Illegal {
				ops = rest
			} else {
				first += size
			}
		}
	}
	slices.SortFunc(ops, func(a, b load.Operation) int { return cmp.Or(cmp.Compare(a.Call, b.Call), cmp.Compare(a.ID, b.ID)) })
	return ops
}

// asPuts returns the values that were written and read, as puts and gets without revisions. If the history was linearizable, so are they.
func asPuts(ops []load.Operation) []load.Operation { return keepPuts(slices.Clone(ops)) }

// keepPuts is asPuts in place.
func keepPuts(ops []load.Operation) []load.Operation {
	puts := ops[:0]
	for _, op := range ops {
		if op.Kind == load.CAS && (op.Swapped || op.Outcome == load.Unknown) {
			op.Kind = load.Put
		}
		if op.Revision = 0; op.Kind == load.Put || op.Kind == load.Get && op.Found {
			puts = append(puts, op)
		}
	}
	return puts
}

// without removes the operations in ids from a history, and also those that depend on them. If the history was linearizable, so is
// the rest:
//
//   - a read can always be left out;
//   - a value that was put can be left out with all reads that returned it, and with all compare-and-sets that compared with it;
//   - a token that was appended can be left out if it is also removed from all values that were read;
//   - where it is not clear which operations depend on a write, the write stays.
func without(ops []load.Operation, ids map[int]bool) []load.Operation {
	switch updates := kv.UpdatesOf(ops); {
	case !uniqueValues(recorded(ops)):
	case updates == kv.OnlyAppends && separable(ops):
		return withoutTokens(ops, ids)
	case updates == kv.NoAppends && !slices.ContainsFunc(ops, unclear):
		return withoutValues(ops, ids)
	}
	return slices.DeleteFunc(slices.Clone(ops), func(op load.Operation) bool { return op.Kind == load.Get && ids[op.ID] })
}

// unclear reports whether it is impossible to tell which write op depends on. This is true for a delete, and for a compare-and-set without
// revisions or without a response.
func unclear(op load.Operation) bool {
	return op.Kind == load.Delete || op.Kind == load.CAS && (op.Outcome != load.OK || op.Revision == 0 || op.ExpectValue != "")
}

func withoutTokens(ops []load.Operation, ids map[int]bool) []load.Operation {
	var rest []load.Operation
	removed := map[string]bool{}
	for _, op := range ops {
		if ids[op.ID] && op.Kind == load.Append {
			removed[op.Input] = true
		}
	}
	for _, op := range ops {
		if ids[op.ID] {
			continue
		}
		if op.Kind == load.Get && op.Output != "" {
			op = withoutRead(op, removed)
		}
		rest = append(rest, op)
	}
	return rest
}

// withoutRead removes tokens from the value that was read. The revision of the value is that of its last token.
func withoutRead(op load.Operation, removed map[string]bool) load.Operation {
	tokens := strings.SplitAfter(op.Output, ";")
	kept := slices.DeleteFunc(slices.Clone(tokens), func(token string) bool { return removed[token] })
	value := strings.Join(kept, "")
	if value == "" {
		op.Found = false
	}
	if value == "" || lastToken(op.Output) != lastToken(value) {
		op.Revision = 0
	}
	op.Output = value
	return op
}

func lastToken(value string) string {
	return value[strings.LastIndexByte(strings.TrimSuffix(value, ";"), ';')+1:]
}

func withoutValues(ops []load.Operation, ids map[int]bool) []load.Operation {
	gone := map[int]bool{}
	values, revisions := map[string]bool{}, map[uint64]bool{}
	for again := true; again; { // removing a compare-and-set also removes the value that it wrote
		again = false
		for _, op := range ops {
			depends := op.Kind == load.Get && op.Found && values[op.Output] ||
				op.Kind == load.CAS && (revisions[op.Expect] || revisions[op.Revision])
			if gone[op.ID] || !ids[op.ID] && !depends {
				continue
			}
			gone[op.ID], again = true, true
			if op.Kind == load.Put || op.Kind == load.CAS && op.Swapped {
				values[op.Input] = true
				if op.Revision != 0 {
					revisions[op.Revision] = true
				}
			}
		}
	}
	if slices.ContainsFunc(ops, func(op load.Operation) bool {
		return gone[op.ID] && op.Kind == load.Put && op.Revision == 0
	}) && slices.ContainsFunc(ops, func(op load.Operation) bool { return op.Kind == load.CAS && !gone[op.ID] }) {
		return ops // a remaining compare-and-set may depend on a removed put whose revision is not known
	}
	return slices.DeleteFunc(slices.Clone(ops), func(op load.Operation) bool { return gone[op.ID] })
}

// allowed returns values that the unexplained read could have returned instead. It tries the values of the latest writes and keeps those
// that make the history linearizable. It returns nil for keys with appends.
func (s *search) allowed(c contradiction) []string {
	read, deadline := c.unexplained, time.Now().Add(explainTime)
	if read.Kind != load.Get || c.recent == nil || kv.UpdatesOf(c.recent) != kv.NoAppends {
		return nil
	}
	writes := slices.DeleteFunc(slices.Clone(c.recent), func(op load.Operation) bool { return op.Kind != load.Put && op.Kind != load.CAS })
	slices.SortFunc(writes, func(a, b load.Operation) int { return cmp.Compare(b.Call, a.Call) })
	var values []string
	judge := s.briefly
	if c.long {
		judge = decide
	}
	other := slices.Clone(c.recent)
	i := slices.IndexFunc(other, func(op load.Operation) bool { return op.ID == read.ID })
	for _, w := range writes[:min(len(writes), maxCandidates)] {
		other[i].Output, other[i].Found, other[i].Revision = w.Input, true, 0
		if time.Now().Before(deadline) && judge(other) == porcupine.Ok {
			values = append(values, fmt.Sprintf("%q", w.Input))
		}
	}
	slices.Sort(values)
	return slices.Compact(values)
}

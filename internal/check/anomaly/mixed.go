package anomaly

import (
	"math"
	"slices"
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/check/kv"
	"whitewater/pkg/harness/load"
)

// mostLaterReads bounds the reads that are searched for the fate of a write.
const mostLaterReads = 1000

// mixed is a key with both appends and other writes. Its value is a base, which is empty or was put, and then tokens.
type mixed struct {
	*key
	lengths []int // of all written values
}

func newMixed(k *key) mixed {
	var lengths []int
	for text := range k.writers {
		lengths = append(lengths, len(text))
	}
	slices.Sort(lengths)
	return mixed{k, slices.Compact(lengths)}
}

func isAppend(op operation) bool { return op.Kind == load.Append }

// split divides the value of a read into its base and its tokens. "ways" is 0 if that is impossible, and 2 if it is ambiguous.
func (m mixed) split(read operation) (parts []string, ways int) {
	type prefix struct {
		ways, from int
		token      bool
	}
	value := read.Output
	prefixes := make([]prefix, len(value)+1)
	prefixes[0].ways = 1
	for from := range len(value) {
		for _, n := range m.lengths {
			if n == 0 || prefixes[from].ways == 0 || from+n > len(value) {
				continue
			}
			writers, p := m.writersBefore(value[from:from+n], read), &prefixes[from+n]
			for _, token := range []bool{true, false} {
				if (token || from == 0) && first(writers, func(op operation) bool { return isAppend(op) == token }) != nil {
					*p = prefix{min(2, p.ways+prefixes[from].ways), from, token}
				}
			}
		}
	}
	end := len(value)
	for ; prefixes[end].token; end = prefixes[end].from {
		parts = append(parts, value[prefixes[end].from:end])
	}
	parts = append(parts, value[:end])
	slices.Reverse(parts)
	return parts, prefixes[len(value)].ways
}

// name finds the kind of a wrong read.
func (m mixed) name() *Anomaly {
	if !isRead(m.wrong) {
		return nil
	}
	parts, ways := m.split(m.wrong)
	if ways == 0 {
		return shown(check.KindUnwrittenValue, nil, "no writes to this key add up to %s", kv.Shorten(m.wrong.Output))
	} else if ways > 1 {
		return nil
	}
	has := map[string]bool{}
	for _, part := range parts {
		switch writers := m.writers[part]; {
		case len(writers) != 1 || part == "":
		case has[part]:
			return shown(check.KindAppliedTwice, writers, "%s is twice in the value that %s returned", name(writers[0]), node(m.wrong))
		case refused(writers[0]) && !retried(writers[0]):
			return shown(check.KindRefusedWrite, writers, "%s was refused, but %s returned that value", name(writers[0]), node(m.wrong))
		}
		has[part] = true
	}
	based := m.basedBy(parts[0], m.wrong)
	for _, write := range slices.Backward(m.ops) {
		if changed(write) && write.Call > based && write.Return < m.wrong.Call && len(m.writers[write.Input]) == 1 && !has[write.Input] {
			return m.fate(write, parts[0])
		}
	}
	return nil
}

// basedBy returns the latest time at which the base of a read can have been written.
func (m mixed) basedBy(base string, read operation) int64 {
	latest := int64(math.MinInt64)
	for _, op := range m.ops {
		if op.Kind.Write() && !isAppend(op) && op.Input == base && op.Call <= read.Return {
			if retried(op) || refused(op) { // it may have been applied at any time
				return load.Forever
			}
			latest = max(latest, op.Return)
		}
	}
	return latest
}

// fate decides by the later reads why the wrong read lacks a write that followed its base.
func (m mixed) fate(write operation, base string) *Anomaly {
	later := those(m.ops, func(op operation) bool { return isRead(op) && (op.Call > m.wrong.Return || op.Final) })
	var with, without operation // the latter is final, or has grown from the same base
	for _, read := range slices.Concat(later[:min(len(later), mostLaterReads)], m.finals) {
		parts, ways := m.split(read)
		grown := len(parts) > 1 && ways == 1 && m.writers[parts[len(parts)-1]][0].Call > write.Return
		switch {
		case ways != 1:
			return nil
		case slices.Contains(parts, write.Input):
			with = read
		case parts[0] == base && (read.Final || grown) && m.basedBy(base, read) < write.Call:
			without = read
		}
	}
	switch {
	case with != nil && without != nil && with.Final && without.Final && node(with) != node(without):
		return shown(check.KindReplicasDiffer, []operation{write, with, without}, "in the end %s has %s, and %s does not", node(with), name(write), node(without))
	case !m.finalsAgree():
	case with == nil && without != nil:
		return shown(check.KindLostWrite, []operation{write, without}, "%s was acknowledged, but the key went on without it", name(write))
	case with != nil && without == nil && !retried(write) && m.follows(with, base):
		return shown(check.KindStaleRead, []operation{write, with}, "the read lacks %s, which was not lost: %s returned it afterwards", name(write), node(with))
	}
	return nil
}

// follows reports whether the wrong value can be an earlier state than that of a read.
func (m mixed) follows(read operation, base string) bool {
	parts, _ := m.split(read)
	return parts[0] != base || strings.HasPrefix(read.Output, m.wrong.Output)
}

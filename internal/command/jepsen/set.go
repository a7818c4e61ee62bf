package jepsen

import (
	"context"
	"errors"

	"whitewater/internal/base/plural"
	"whitewater/internal/check/set"
	"whitewater/internal/command/jepsen/edn"
	"whitewater/pkg/harness/load"
)

// sets is the models "set", "set-full" and "comments".
type sets struct {
	full     bool // a read must not have an element twice
	linear   bool // no read may be stale
	ordered  bool // only the order of the adds is judged
	elements dictionary
	ops      []set.Op
	indexes  []int // of ops in the history
}

func newSet(o Options) model {
	return &sets{full: o.Model == "set-full", linear: o.Linearizable, ordered: o.Model == "comments"}
}

func (m *sets) add(s step) error {
	converted := set.Op{Read: s.f == "read", Final: m.linear, Outcome: s.outcome(), Call: s.call, Return: s.end()}
	switch kind := s.value.Kind(); {
	case !converted.Read:
		converted.Elements = []int32{m.elements.number(s.value)}
	case kind != edn.List && kind != edn.Set && kind != edn.Nil:
		return errors.New("a read of a set returns a list or a set")
	default:
		converted.Elements = make([]int32, 0, s.value.Len())
		for item := range s.value.Items() {
			converted.Elements = append(converted.Elements, m.elements.number(item))
		}
	}
	m.ops, m.indexes = append(m.ops, converted), append(m.indexes, s.index)
	return nil
}

// markFinal marks the successful read that began last.
func (m *sets) markFinal() {
	final := -1
	for i, op := range m.ops {
		if op.Read && op.Outcome == load.OK && (final < 0 || op.Call >= m.ops[final].Call) {
			final = i
		}
	}
	if final >= 0 {
		m.ops[final].Final = true
	}
}

func (m *sets) judge(_ context.Context, v *verdict) {
	if m.ordered {
		m.judgeOrder(v)
		return
	}
	m.markFinal()
	r, texts := set.Check(m.ops, set.Options{Seen: true}), m.elements.texts
	which, fate := "the final read", "lost"
	if m.linear {
		which, fate = "a read", "lost or stale"
	}
	for _, e := range r.Lost {
		v.fail([]int{m.indexes[e.Reads[0]], m.indexes[e.Known]},
			"%s lacks %s, which was in the set before (%d of %s %s %s)",
			which, texts[e.Value], len(r.Lost), plural.Count(r.Judged, "element"), plural.Agree(len(r.Lost), "is", "are"), fate)
	}
	for _, e := range r.Unexpected {
		v.fail([]int{m.indexes[e.Read]}, "a read has %s, which nobody had added", texts[e.Value])
	}
	for _, e := range r.Duplicated {
		if m.full {
			v.fail([]int{m.indexes[e.Read]}, "a read has %s more than once", texts[e.Value])
		}
	}
	switch {
	case r.Judged == 0 && r.Late > 0 && !m.full:
		v.unknown("nothing to judge: no read succeeded after an element was added")
	case r.Judged == 0:
		v.idle("no read succeeded after an element was added")
	case r.Late > 0 && !m.full:
		v.unknown("%s %s acknowledged after the last read began: end the history with a read, or use --model set-full",
			plural.Count(r.Late, "element"), plural.Agree(r.Late, "was", "were"))
	case m.linear:
		v.pass("each read has all elements that were in the set when it began, %d in the end", r.Judged)
	case r.Late > 0:
		v.pass("the final read has all %s that %s added before it; %s %s not judged",
			plural.Count(r.Judged, "element"), plural.Agree(r.Judged, "was", "were"), plural.Count(r.Late, "later one"), plural.Agree(r.Late, "is", "are"))
	}
	v.pass("the final read has all %s", plural.Count(r.Judged, "element"))
}

func (m *sets) judgeOrder(v *verdict) {
	r := set.Check(m.ops, set.Options{Ordered: true})
	for _, e := range r.Lost {
		v.fail([]int{m.indexes[e.Reads[0]], m.indexes[e.Known]}, "a read lacks %s, but has a write that began after that was acknowledged", m.elements.texts[e.Value])
	}
	if r.Judged == 0 {
		v.idle("no read has a write that began after another was acknowledged")
	}
	v.pass("the reads show %s in their order", plural.Count(r.Judged, "write"))
}

package jepsen

import (
	"context"
	"errors"

	"whitewater/internal/base/plural"
	"whitewater/internal/command/jepsen/edn"
)

// sequences is the model "sequential". A client writes the parts of a key one after the other, and a read asks for them backwards.
type sequences struct {
	found int   // reads that found a part
	gaps  []int // reads that found a part, and then lacked one that was written before it
}

func newSequences(Options) model { return &sequences{} }

func (m *sequences) add(s step) error {
	if s.f != "read" || s.ended != endedOK {
		return nil
	} else if !isPair(s.value) || s.value.Item(1).Kind() != edn.List {
		return errors.New("a read returns [key [part …]]")
	}
	found := false
	for part := range s.value.Item(1).Items() {
		if part.Kind() == edn.Nil && found {
			m.gaps = append(m.gaps, s.index)
			break
		}
		found = part.Kind() != edn.Nil
	}
	if found {
		m.found++
	}
	return nil
}

func (m *sequences) judge(_ context.Context, v *verdict) {
	for _, i := range m.gaps {
		v.fail([]int{i}, "a read found a part of a key, and then lacked one that was written before it")
	}
	if m.found == 0 {
		v.idle("no read found anything")
	}
	v.pass("%s found the parts of %s without a gap", plural.Count(m.found, "read"), plural.Agree(m.found, "its key", "their keys"))
}

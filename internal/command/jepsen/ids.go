package jepsen

import (
	"context"
	"errors"

	"whitewater/internal/base/plural"
	"whitewater/internal/check/keyless"
	"whitewater/internal/command/jepsen/edn"
)

// ids is the model "unique-ids".
type ids struct {
	values  dictionary
	numbers []int32
	indexes []int // of numbers in the history
}

func newIDs(Options) model { return &ids{} }

func (m *ids) add(s step) error {
	if s.ended != endedOK {
		return nil
	} else if s.value.Kind() == edn.Nil {
		return errors.New("the value of its completion is the id")
	}
	m.numbers, m.indexes = append(m.numbers, m.values.number(s.value)), append(m.indexes, s.index)
	return nil
}

func (m *ids) judge(_ context.Context, v *verdict) {
	for first, again := range keyless.Repeated(m.numbers) {
		v.fail([]int{m.indexes[again], m.indexes[first]}, "the id %s was returned twice", m.values.texts[m.numbers[again]])
	}
	if len(m.numbers) < 2 {
		v.idle("fewer than two ids were returned")
	}
	v.pass("%s %s", plural.Count(len(m.numbers), "id"), plural.Agree(len(m.numbers), "is unique", "are different"))
}

package jepsen

import (
	"context"
	"errors"
	"fmt"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/check/txn"
	"whitewater/internal/command/jepsen/edn"
)

// forks is the model "long-fork": rw-register under snapshot isolation. Jepsen looks only at the reads, so a file may lack the writes.
type forks struct {
	*transactions
	groupSize int
	written   map[assignment]bool // has all that were met
	met       []assignment
}

type assignment struct {
	key   txn.Key
	value int64
}

func newForks(o Options) model {
	o.demands = demands{models: []txn.Model{txn.SnapshotIsolation}}
	return &forks{transactions: transactionsOf(o), groupSize: int(o.GroupSize), written: map[assignment]bool{}}
}

func (m *forks) add(s step) error {
	if err := m.transactions.add(s); err != nil {
		return err
	}
	if writes := m.writes(s.value); writes > 0 && writes < s.value.Len() {
		return errors.New("a transaction of long-fork either reads or writes; try --model rw-register")
	} else if writes == 0 && s.ended == endedOK && m.groupSize > 0 && s.value.Len() != m.groupSize {
		return fmt.Errorf("it reads %s, but --group-size is %d", plural.Count(s.value.Len(), "key"), m.groupSize)
	}
	for micro := range s.value.Items() {
		writes := string(word(micro.Item(0))) == m.write
		if !writes && (s.ended != endedOK || micro.Item(2).Kind() == edn.Nil) {
			continue
		}
		a := assignment{m.key(s, micro.Item(1)), m.names.number(micro.Item(2))}
		written, met := m.written[a]
		if m.written[a] = written || writes; !met {
			m.met = append(m.met, a)
		}
	}
	return nil
}

func (m *forks) judge(ctx context.Context, v *verdict) {
	first, assumed := v.history.ops.length+1, 0
	for _, a := range m.met {
		if !m.written[a] {
			m.builder.Begin(txn.Txn{ID: first + assumed, Process: -1 - assumed, Call: -1, Outcome: txn.Unknown})
			m.builder.Write(a.key, a.value)
			assumed++
		}
	}
	if m.transactions.judge(ctx, v); assumed > 0 && v.Verdict != check.Unknown {
		v.Summary += fmt.Sprintf("; the file lacks the writes of %s that %s read, so transactions from T%d on stand for %s",
			plural.Count(assumed, "value"), plural.Agree(assumed, "was", "were"), first, plural.Agree(assumed, "it", "them"))
	}
}

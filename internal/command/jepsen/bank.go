package jepsen

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"whitewater/internal/base/plural"
	"whitewater/internal/check/bank"
	"whitewater/internal/command/jepsen/edn"
)

// banks is the model "bank".
type banks struct {
	total    *int64
	negative bool
	reads    []map[string]int64
	indexes  []int    // of the reads among the operations
	absent   []absent // balances that are nil
}

type absent struct {
	op      int
	account string
}

func newBank(o Options) model { return &banks{total: o.Total, negative: o.NegativeBalances} }

func (b *banks) add(s step) error {
	switch {
	case s.f == "transfer" || s.ended != endedOK:
		return nil
	case s.value.Kind() != edn.Map:
		return errors.New("a read of a bank returns a map from accounts to balances")
	}
	balances := map[string]int64{}
	for account, balance := range s.value.Entries() {
		n, ok := balance.Int()
		if balance.Kind() == edn.Nil {
			b.absent = append(b.absent, absent{s.index, string(account.Name())})
		} else if !ok {
			return errors.New("a balance is a whole number")
		}
		balances[string(account.Name())] = n
	}
	if 2*len(balances) != s.value.Len() {
		return errors.New("it has an account twice")
	}
	b.reads, b.indexes = append(b.reads, balances), append(b.indexes, s.index)
	return nil
}

func (b *banks) judge(_ context.Context, v *verdict) {
	if len(b.reads) == 0 {
		v.idle("no read succeeded")
		return
	}
	o, origin := bank.Options{NegativeBalances: b.negative}, ""
	if b.total != nil {
		o.Total = *b.total
	} else {
		for _, balance := range b.reads[0] {
			o.Total += balance
		}
		origin = fmt.Sprintf(" (the total is that of the first read, in line %d)", v.history.ops.at(b.indexes[0]).line)
	}
	for _, bad := range bank.Check(b.reads, o) {
		v.fail([]int{b.indexes[bad.Read]}, "a read %s%s", bad.Text, origin)
	}
	for _, a := range b.absent {
		v.fail([]int{a.op}, "a read has no balance for account %s", a.account)
	}
	if len(b.reads) == 1 && b.total == nil {
		v.idle("a bank needs two successful reads, or one and --total-amount")
	} else if !slices.ContainsFunc(b.reads, func(balances map[string]int64) bool { return len(balances) > 0 }) {
		v.idle("no read has an account")
	}
	v.pass("%s %s a total of %d", plural.Count(len(b.reads), "read"), plural.Agree(len(b.reads), "shows", "show"), o.Total)
}

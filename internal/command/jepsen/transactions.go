package jepsen

import (
	"errors"
	"fmt"
	"strings"

	"whitewater/internal/check/txn"
	"whitewater/internal/command/jepsen/edn"
)

// transactions is the models "list-append" and "rw-register".
type transactions struct {
	options txn.Options
	demands demands
	write   string // the name of the micro-operation that writes
	builder txn.Builder
	names   names
	keys    map[[2]int64]txn.Key // by the independent key, and that of the micro-operation
	list    []int64
	updates []bool // by index: the transaction writes
}

func newTransactions(o Options) model { return transactionsOf(o) }

func transactionsOf(o Options) *transactions {
	t := &transactions{options: txn.Options{Kind: txn.ListAppend, Models: o.demands.models}, demands: o.demands, write: "append", keys: map[[2]int64]txn.Key{}}
	if o.Model != "list-append" {
		t.options.Kind, t.options.ForeignWrites, t.write = txn.RWRegister, !o.initial.Present(), "w"
	}
	if o.initial.Kind() != edn.Nil {
		t.options.Initial = new(t.names.number(o.initial))
	}
	t.options.Title = strings.Join(o.demands.names, ", ")
	return t
}

func (t *transactions) add(s step) error {
	if s.value.Kind() != edn.List && (s.value.Kind() != edn.Nil || s.ended == endedOK) {
		return errors.New("the value of a transaction is a list of micro-operations")
	}
	if s.value.Len() < s.written.invoked.Len() && t.writes(s.value) < t.writes(s.written.invoked) {
		return errors.New("the completion lacks writes of the invocation: repeat all micro-operations in it")
	}
	outcome := [...]txn.Outcome{endedInfo: txn.Unknown, endedOK: txn.OK, endedFail: txn.Failed}[s.ended]
	t.builder.Begin(txn.Txn{ID: s.index + 1, Process: int(s.process), Call: s.call, Return: s.end(), Outcome: outcome})
	t.updates = append(t.updates, make([]bool, s.index+1-len(t.updates))...)
	for micro := range s.value.Items() {
		if s.ended != endedOK && isPair(micro) && string(word(micro.Item(0))) == "r" {
			continue // it has no result
		}
		if micro.Kind() != edn.List || micro.Len() != 3 {
			return errors.New("a micro-operation is [function key value]")
		}
		if err := t.micro(word(micro.Item(0)), t.key(s, micro.Item(1)), micro.Item(2)); err != nil {
			return err
		}
	}
	return nil
}

func (t *transactions) writes(micros edn.Value) (n int) {
	for micro := range micros.Items() {
		if micro.Len() > 0 && string(word(micro.Item(0))) == t.write {
			n++
		}
	}
	return n
}

func (t *transactions) key(s step, v edn.Value) txn.Key {
	id := [2]int64{int64(s.key), t.names.number(v)}
	key, known := t.keys[id]
	if !known {
		name := t.names.text(id[1])
		if s.keyText != "nil" {
			name += " of " + s.keyText
		}
		key = t.builder.Key(name)
		t.keys[id] = key
	}
	return key
}

func (t *transactions) micro(f []byte, key txn.Key, value edn.Value) error {
	switch {
	case string(f) == t.write && value.Kind() == edn.Nil:
		return errors.New("nil cannot be written, because it means that a key has no value")
	case string(f) == t.write:
		t.updates[len(t.updates)-1] = true
		t.builder.Write(key, t.names.number(value))
	case string(f) != "r":
		return fmt.Errorf("%s has the micro-operations r and %s; is --model right?", t.options.Kind, t.write)
	case value.Kind() == edn.Nil:
		t.builder.ReadNil(key)
	case t.options.Kind == txn.RWRegister:
		t.builder.Read(key, t.names.number(value))
	case value.Kind() != edn.List:
		return errors.New("a read of list-append returns a list")
	default:
		t.list = t.list[:0]
		for item := range value.Items() {
			t.list = append(t.list, t.names.number(item))
		}
		t.builder.ReadList(key, t.list)
	}
	return nil
}

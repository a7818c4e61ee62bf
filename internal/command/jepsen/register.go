package jepsen

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/check/linear"
	"whitewater/internal/command/jepsen/edn"
	"whitewater/pkg/harness/load"
)

// registers is the models "cas-register" and "mutex".
type registers struct {
	limits  check.Limits
	command string // judges the file again
	unset   bool   // the registers begin without a write
	literal bool   // the values are those of the file
	initial int32
	values  dictionary
	ops     column[access] // that may have had an effect or a result
	refused column[access] // failed writes, which only help to name the kind of a failure
	partial bool           // refused lacks some
}

// access is an operation on a register. The values are numbers of registers.values.
type access struct {
	index, key      int32
	value, expected int32
	verb            verb
}

type verb uint8

const (
	gets verb = iota
	puts
	compares
	appends
	acquires
	releases
)

func newRegisters(o Options) model {
	r := &registers{limits: o.Limits, command: o.CheckCommand, unset: o.Model == "mutex", literal: o.Model != "mutex"}
	r.initial = r.values.number(o.initial)
	return r
}

func (r *registers) add(s step) error {
	a := access{index: int32(s.index), key: s.key}
	switch {
	case s.f == "cas" && !isPair(s.value) && (s.ended == endedOK || s.value.Kind() != edn.Nil):
		return errors.New("the value of cas is [old new]")
	case s.ended != endedOK && (s.f == "read" || s.f == "cas" && !isPair(s.value)):
		return nil
	case s.f == "read":
		a.value = r.values.number(s.value)
	case s.f == "write":
		a.verb, a.value = puts, r.values.number(s.value)
	case s.f == "cas":
		a.verb, a.expected, a.value = compares, r.values.number(s.value.Item(0)), r.values.number(s.value.Item(1))
	case s.f == "acquire":
		a.verb = acquires
	default:
		a.verb = releases
	}
	if s.ended == endedFail {
		r.refused.add(a)
	} else {
		r.ops.add(a)
	}
	return nil
}

// accesses is the history for the checker. The id of each operation is its index, plus 1. Each register begins with a write of its first
// value, which has a higher id.
type accesses struct {
	*registers
	history       *history
	keys, clients []string
}

func (r *registers) accesses(h *history, keys []string) *accesses {
	clients := make([]string, h.clients.length)
	for i := range clients {
		clients[i] = strconv.Itoa(i)
	}
	return &accesses{r, h, keys, clients}
}

// firstWrites returns how many operations come before those of the file.
func (s *accesses) firstWrites() int {
	if s.unset {
		return 0
	}
	return len(s.keys)
}

func (s *accesses) Len() int { return s.firstWrites() + s.ops.length + s.refused.length }

func (s *accesses) At(i int) (o load.Operation) {
	if i < s.firstWrites() {
		return load.Operation{ID: s.history.ops.length + 1 + i, Kind: load.Put, Key: s.keys[i], Input: s.values.texts[s.initial], Call: -2, Return: -1, Outcome: load.OK}
	}
	from := &s.ops
	if i -= s.firstWrites(); i >= from.length {
		from, i = &s.refused, i-from.length
	}
	a := from.at(i)
	op := s.history.ops.at(int(a.index))
	o.ID, o.Client, o.Key = int(a.index)+1, s.clients[op.process], s.keys[a.key]
	o.Call, o.Return, o.Outcome = op.call, op.end(), op.outcome()
	s.convert(a, &o)
	return o
}

// observed reports whether an operation has succeeded that depends on the value.
func (s *accesses) observed() bool {
	for _, a := range s.ops.all() {
		if a.verb != puts && a.verb != appends && s.history.ops.at(int(a.index)).outcome() == load.OK {
			return true
		}
	}
	return false
}

func (r *registers) convert(a *access, op *load.Operation) {
	ok, value := op.Outcome == load.OK, r.values.texts[a.value]
	switch a.verb {
	case gets:
		op.Kind, op.Output, op.Found = load.Get, value, value != ""
	case puts:
		op.Kind, op.Input = load.Put, value
	case compares:
		op.Kind, op.ExpectValue, op.Input, op.Swapped = load.CAS, r.values.texts[a.expected], value, ok
	case appends:
		op.Kind, op.Input = load.Append, value
	case acquires:
		op.Kind, op.Input, op.Swapped = load.CAS, "held", ok
	case releases:
		op.Kind, op.Found = load.Delete, ok
	}
}

func (r *registers) judge(ctx context.Context, v *verdict) {
	ops := r.accesses(v.history, v.keys)
	if !ops.observed() {
		v.idle("no read or cas succeeded")
		return
	}
	wrong := linearizable(ctx, v, linear.CheckOf(ops), &check.Run{Limits: r.limits, CheckCommand: r.command})
	if !r.partial {
		v.Kind = wrong.Kind
	}
	if wrong.Verdict == check.Fail && r.literal {
		v.Why = wrong.Why
		if len(wrong.Allowed) > 0 {
			v.note("possible values: %s", strings.Join(wrong.Allowed, ", "))
		}
		r.suggestInitial(v)
	}
}

// suggestInitial names a value that the first operation found in its register.
func (r *registers) suggestInitial(v *verdict) {
	a := r.ops.at(0)
	found := a.value
	if a.verb == compares {
		found = a.expected
	}
	if a.verb != puts && found != r.initial && len(v.named) > 0 && v.named[0] == int(a.index) {
		v.note("if a register begins as %s, say so with --initial-value", r.values.texts[found])
	}
}

// linearizable judges operations whose ids are their indexes in the history, plus 1. Higher ids are not shown.
func linearizable(ctx context.Context, v *verdict, c check.Check, run *check.Run) check.Finding {
	found, h := c.Judge(ctx, run), v.history
	var part []int
	for _, id := range found.Operations {
		if id <= h.ops.length {
			part = append(part, id-1)
		}
	}
	switch {
	case found.Verdict == check.Pass && len(v.keys) > 1:
		v.pass("%s on %s %s linearizable", plural.Count(h.ops.length, "operation"), plural.Count(len(v.keys), "key"), plural.Agree(h.ops.length, "is", "are"))
	case found.Verdict == check.Pass:
		v.pass("%s %s linearizable", plural.Count(h.ops.length, "operation"), plural.Agree(h.ops.length, "is", "are"))
	case found.Verdict != check.Fail:
		v.unknown("%s", found.Summary)
	case len(part) == 0:
		v.fail(nil, "%s", found.Summary)
	default:
		more := ""
		if len(v.keys) > 1 {
			more = fmt.Sprintf(" (%d of %s %s not linearizable)",
				max(1, found.Count), plural.Count(len(v.keys), "key"), plural.Agree(max(1, found.Count), "is", "are"))
		}
		slices.SortFunc(part[1:], func(a, b int) int { return b - a }) // a long part is cut short, and its end matters most
		v.fail(part, "no order of the operations explains %s in line %d%s", h.text(part[0]), h.ops.at(part[0]).line, more)
	}
	return found
}

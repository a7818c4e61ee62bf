package jepsen

import (
	"errors"
	"fmt"
	"slices"

	"whitewater/internal/command/jepsen/edn"
)

// written is what the entries of an operation say.
type written struct{ key, invoked, completed, problem edn.Value }

// reason returns why an operation has not succeeded.
func (w written) reason() edn.Value {
	if w.problem.Present() {
		return w.problem
	}
	return w.completed
}

// step is an operation as a model gets it. Its values are valid only in that call.
type step struct {
	*operation
	index   int
	f       string
	key     int32     // an index of reading.keys
	keyText string    // "nil" without independent keys
	value   edn.Value // see [role]
	written written
}

// reading is one way to understand a file. Jepsen writes an operation on one of several independent keys as [key value], but a value may
// also be a pair by itself.
type reading struct {
	tuples bool
	model  model
	told   bool // by the user, that there are keys; they may be in the field
	keys   dictionary

	chosen   int // operations whose argument only the completion has
	nameless int // operations of unknown outcome without an argument
	results  int // successful operations that return a value
	valued   int // those of them that have the field
	filled   int // operations with a value other than nil
}

// readings are the ways to understand a file that all operations so far fit.
type readings struct {
	kind     kind
	left     []*reading
	together bool // the field key is ignored
	field    keyField
	// keyed and keyless are the last lines with and without the field key.
	keyed, keyless int32
	flat           int32             // the line of a read of a set that names a key, and returns none
	functions      map[string]string // so that a step needs no copy of its function
}

func newReadings(k kind, o Options) *readings {
	r := &readings{kind: k, together: k.transactions, functions: map[string]string{}} // micro-operations name their own keys
	if o.Independent != nil {
		r.together = !*o.Independent
	}
	for f := range k.functions {
		r.functions[f] = f
	}
	for _, tuples := range []bool{false, true} {
		if k.noTuples && !tuples || !k.noTuples && (o.Independent == nil || *o.Independent == tuples) {
			r.left = append(r.left, &reading{tuples: tuples, told: o.Independent != nil, model: k.model(o)})
		}
	}
	return r
}

func (r *readings) add(op *operation, index int, f []byte, w written) error {
	name, known := r.functions[string(f)]
	if !known && !r.kind.transactions {
		return r.kind.lacks(string(f))
	}
	role := r.kind.functions[name]
	if r.field.addRequest(name, w, op.ended == endedOK); r.together {
		w.key = edn.Value{}
	}
	if w.key.Kind() != edn.Nil {
		r.keyed = op.line
	} else if op.ended == endedOK || op.ended == endedInfo && role != reads {
		r.keyless = op.line
	}
	if r.keyed != 0 && r.keyless != 0 {
		return fmt.Errorf("line %d has a key, and line %d has none: give each operation one, or add --independent=false to ignore the field", r.keyed, r.keyless)
	}
	if len(r.left) == 2 && r.kind.provesTuples(role, w) {
		if _, _, keyed := tuple(w.completed); keyed || op.ended != endedOK || !r.kind.sets {
			r.left = r.left[1:]
		} else {
			r.flat = op.line // no set has a key then, which is also how Jepsen judges it
		}
	}
	var first error
	r.left = slices.DeleteFunc(r.left, func(way *reading) bool {
		err := way.add(step{operation: op, index: index, f: name}, role, w)
		if first == nil {
			first = err
		}
		return err != nil
	})
	if len(r.left) > 0 {
		return nil
	}
	return first
}

// provesTuples reports whether an operation makes sense only as [key value].
func (k kind) provesTuples(r role, w written) bool {
	switch key, value, ok := tuple(w.invoked); {
	case ok && value.Kind() == edn.Nil && (r.returns() || r == locks || r == acts):
		return true
	case ok && r == swaps && key.Kind() != edn.Nil && key.Kind() < edn.List && isPair(value):
		return true
	}
	key, value, ok := tuple(w.completed)
	return ok && r == reads && k.sets && key.Kind() < edn.List && value.Kind() >= edn.List
}

func isPair(v edn.Value) bool { return v.Kind() == edn.List && v.Len() == 2 }

// tuple takes [key value] apart, or a map of these two.
func tuple(v edn.Value) (key, value edn.Value, ok bool) {
	if isPair(v) {
		return v.Item(0), v.Item(1), true
	}
	for name, item := range v.Entries() {
		switch string(word(name)) {
		case "key":
			key = item
		case "value":
			value = item
		default:
			return key, value, false
		}
	}
	return key, value, key.Present()
}

func (r *reading) add(s step, role role, w written) (err error) {
	var key edn.Value
	if r.tuples && (w.key.Kind() == edn.Nil || !r.told) {
		if key, err = w.untuple(s.ended, role); err != nil {
			return err
		} else if !key.Present() && w.key.Kind() == edn.Nil {
			return nil // it had no effect
		}
	}
	switch {
	case !key.Present():
		s.key = r.keys.number(w.key)
	case w.key.Kind() == edn.Nil || key.Equal(w.key):
		s.key = r.keys.number(key)
	default:
		s.key = r.keys.numberOf(w.key.String() + " " + key.String())
	}
	if s.value, err = r.value(s.ended, role, w); err != nil {
		return err
	}
	if s.written, s.keyText = w, r.keys.texts[s.key]; s.value.Kind() != edn.Nil {
		r.filled++
	}
	return r.model.add(s)
}

// untuple removes the key from the values. Only an operation without an effect may lack it.
func (w *written) untuple(ended ending, role role) (edn.Value, error) {
	key, invoked, atFirst := tuple(w.invoked)
	again, completed, atLast := tuple(w.completed)
	switch {
	case atFirst && atLast && ended == endedOK && !key.Equal(again):
		return key, fmt.Errorf("it was invoked on key %.40s", key.Source())
	case atFirst && !atLast && ended == endedOK && (role.returns() || role == transacts):
	case atFirst && atLast:
		w.invoked, w.completed = invoked, completed
		return key, nil
	case atFirst:
		w.invoked = invoked
		return key, nil
	case role == locks && w.invoked.Kind() != edn.Nil: // the name of a lock
		return w.invoked, nil
	case w.invoked.Kind() != edn.Nil:
	case atLast && again.Kind() < edn.List:
		w.completed = completed
		return again, nil
	case ended == endedFail || ended == endedInfo && role == reads:
		return edn.Value{}, nil
	}
	return key, errors.New("its value is not [key value], as those of the other operations are; if they are plain pairs, add --independent=false")
}

// value returns what an operation writes or returns.
func (r *reading) value(ended ending, role role, w written) (edn.Value, error) {
	ok := ended == endedOK
	switch {
	case role == transacts && ok:
		if w.invoked.Len() == 0 {
			r.chosen++
		}
		return w.completed, nil
	case role == transacts:
		return r.argument(ended, role, w)
	case role.returns() && ok:
		if r.results++; w.completed.Present() {
			r.valued++
		}
		return w.completed, nil
	case role.returns() || role == acts:
		return edn.Value{}, nil
	case ok && role != writes && string(w.completed.Source()) == "false":
		return edn.Value{}, errors.New("it is ok with the value false: give an operation without an effect the type fail")
	case role == locks:
		return w.invoked, nil
	}
	return r.argument(ended, role, w)
}

// argument returns the value of the invocation, or else that of the completion: a client may choose the value itself.
func (r *reading) argument(ended ending, role role, w written) (edn.Value, error) {
	invoked, completed := w.invoked.Kind(), w.completed.Kind()
	switch {
	case ended == endedOK && invoked != edn.Nil && invoked == completed && role != counts && !w.invoked.Equal(w.completed) && !isReply(w.completed):
		return w.invoked, fmt.Errorf("it was invoked with %.40s: repeat that value in the completion, or leave one of them out", w.invoked.Source())
	case invoked != edn.Nil || ended == endedFail:
		return w.invoked, nil
	case ended == endedOK && completed != edn.Nil && !isReply(w.completed), completed == edn.Integer, completed == edn.List:
		r.chosen++
		return w.completed, nil
	case ended == endedInfo:
		r.nameless++
	case !w.invoked.Present() && !w.completed.Present():
		return w.invoked, errors.New("neither of its entries has the field value")
	}
	return w.invoked, nil
}

// isReply reports whether the value of a completion only says that the operation has succeeded.
func isReply(v edn.Value) bool { return string(word(v)) == "ok" }

// complete returns an error if the values of the history must be in another field.
func (r *reading) complete(others ignored) error {
	switch {
	case r.results > 0 && r.valued == 0 && (len(others) > 0 || r.filled == 0):
		return fmt.Errorf("no operation returns anything, because no completion has the field value%s", others.remark())
	case r.results > 0 && r.filled == 0 && len(others) > 0:
		return fmt.Errorf("every value is nil%s", others.remark())
	}
	return nil
}

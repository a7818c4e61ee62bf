package jepsen

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"

	"whitewater/internal/command/jepsen/edn"
)

// stores is the model "kv": registers that hold texts. A key without a value has the empty text.
type stores struct {
	*registers
	tokens     []string // that were appended
	overwrites bool
	lists      bool // a value is a list, so an append adds an element
}

func newStores(o Options) model {
	m := &stores{registers: &registers{limits: o.Limits, command: o.CheckCommand}}
	m.initial = m.number(o.initial)
	m.overwrites = m.values.texts[m.initial] != ""
	return m
}

// textOf returns a string without its quotes, and nothing for nil.
func textOf(v edn.Value) string {
	switch v.Kind() {
	case edn.Nil:
		return ""
	case edn.String:
		return string(v.Name())
	}
	return v.String()
}

// separator follows each element of a list.
const separator = "\x00"

func (m *stores) number(v edn.Value) int32 {
	if v.Kind() != edn.List {
		return m.values.numberOf(textOf(v))
	}
	var text strings.Builder
	for item := range v.Items() {
		text.WriteString(textOf(item) + separator)
	}
	m.lists = true
	return m.values.numberOf(text.String())
}

func (m *stores) add(s step) error {
	a, read := access{index: int32(s.index), key: s.key}, s.f == "get" || s.f == "read"
	switch {
	case s.f == "cas" && !isPair(s.value) && (s.ended == endedOK || s.value.Kind() != edn.Nil):
		return errors.New("the value of cas is [old new]")
	case s.ended == endedFail || s.ended == endedInfo && (read || s.f == "cas" && !isPair(s.value)):
		m.partial = m.partial || !read
		return nil
	case read:
		a.value = m.number(s.value)
	case s.f == "append":
		a.verb, a.value = appends, int32(len(m.tokens))
		m.tokens = append(m.tokens, textOf(s.value))
	case s.f == "cas":
		a.verb, a.expected, a.value, m.overwrites = compares, m.number(s.value.Item(0)), m.number(s.value.Item(1)), true
	default: // the value of a delete is nil
		a.verb, a.value, m.overwrites = puts, m.number(s.value), true
	}
	m.ops.add(a)
	return nil
}

// judge rewrites the values for the checker, to which the empty text means no value. Then it puts the tokens after them.
func (m *stores) judge(ctx context.Context, v *verdict) {
	texts := m.values.texts
	for i := range m.tokens {
		if m.lists {
			m.tokens[i] += separator
		}
	}
	code := slices.Compact(slices.Sorted(slices.Values(m.tokens)))
	if m.unset = !m.overwrites && prefixFree(code); m.unset {
		for _, list := range [][]string{texts, m.tokens} {
			for i := range list {
				list[i] = encode(list[i], code)
			}
		}
	} else {
		for i := range texts {
			texts[i] = "=" + texts[i]
		}
	}
	for _, a := range m.ops.all() {
		if a.verb == appends {
			a.value += int32(len(texts))
		}
	}
	m.values.texts = append(texts, m.tokens...)
	m.registers.judge(ctx, v)
}

// prefixFree reports whether none of some sorted tokens is empty or begins another. A text then consists of them in at most one way.
func prefixFree(code []string) bool {
	for i, token := range code {
		if token == "" || i > 0 && strings.HasPrefix(token, code[i-1]) {
			return false
		}
	}
	return true
}

// encode replaces each token by its number and a semicolon, which spares the checker a search.
func encode(text string, code []string) string {
	var encoded []byte
	for text != "" {
		i, whole := slices.BinarySearch(code, text)
		if !whole {
			i--
		}
		if i < 0 || !strings.HasPrefix(text, code[i]) {
			return string(encoded) + "?;" // nobody appended it
		}
		encoded, text = append(strconv.AppendInt(encoded, int64(i), 10), ';'), text[len(code[i]):]
	}
	return string(encoded)
}

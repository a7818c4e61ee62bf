package edn

import (
	"bytes"
	"encoding/json"
	"iter"
	"slices"
	"strconv"
	"strings"
)

// Kind is the type of a value.
type Kind uint8

// The kinds.
const (
	Nil     Kind = iota
	Integer      // one that fits into 64 bits
	Keyword
	String
	Atom // any other number, a boolean, a symbol or a character
	List // also a vector, and an array of JSON
	Set
	Map
)

// node is one value. The nodes of a collection's items follow it.
type node struct {
	number   int64 // Integer: its value; a collection: how many items it has
	from, to int32 // its text in the source
	size     int32 // nodes, including this one
	kind     Kind
}

// set writes each field in place, which is much faster than to build a node and copy it.
func (n *node) set(kind Kind, number int64, from, to, size int) {
	n.kind, n.number, n.from, n.to, n.size = kind, number, int32(from), int32(to), int32(size)
}

// tree is the memory of a value and of all its items.
type tree struct {
	source []byte
	nodes  []node
}

// Value is a value that was read. The zero Value is nil. It is small enough for the compiler to keep it in registers.
type Value struct {
	tree  *tree
	node  *node
	index int // of node in the tree
}

func (t *tree) at(i int) Value { return Value{t, &t.nodes[i], i} }

// end returns the index of the node after the value and its items.
func (v Value) end() int { return v.index + int(v.node.size) }

// Kind returns the type.
func (v Value) Kind() Kind {
	if v.node == nil {
		return Nil
	}
	return v.node.kind
}

// Present reports whether the value was read, be it as nil. The zero Value was not.
func (v Value) Present() bool { return v.node != nil }

// Source returns the value as the file has it.
func (v Value) Source() []byte {
	if v.node == nil {
		return []byte("nil")
	}
	return v.tree.source[v.node.from:v.node.to]
}

// Name returns a keyword without its colon, a string without its quotes, and the source of any other value.
func (v Value) Name() []byte {
	switch text := v.Source(); v.Kind() {
	case Keyword:
		return text[1:]
	case String:
		return unquote(text)
	default:
		return text
	}
}

func unquote(text []byte) []byte {
	if bytes.IndexByte(text, '\\') >= 0 {
		var decoded string
		if json.Unmarshal(text, &decoded) == nil {
			return []byte(decoded)
		}
	}
	return text[1 : len(text)-1]
}

// Int returns a whole number, also one that is quoted or written like 5.0 or 5M.
func (v Value) Int() (int64, bool) {
	switch v.Kind() {
	case Integer:
		return v.node.number, true
	case String, Atom:
		whole, fraction, _ := strings.Cut(strings.TrimSuffix(string(v.Name()), "M"), ".")
		n, err := strconv.ParseInt(whole, 10, 64)
		return n, err == nil && strings.Trim(fraction, "0") == ""
	}
	return 0, false
}

// Whole is like Int, but takes a string only if it is the usual text of its number. So "7" is 7, and "007" is not.
func (v Value) Whole() (int64, bool) {
	if v.Kind() != String {
		return v.Int()
	}
	name := v.Name()
	if len(name) == 0 || len(name) > 20 {
		return 0, false
	}
	var buffer [20]byte
	n, ok := integer(name)
	return n, ok && bytes.Equal(strconv.AppendInt(buffer[:0], n, 10), name)
}

// Len returns the number of items. A map has two for each entry.
func (v Value) Len() int {
	if v.Kind() < List {
		return 0
	}
	return int(v.node.number)
}

// Items returns the items of a collection. In a map, keys and values alternate.
func (v Value) Items() iter.Seq[Value] {
	return func(yield func(Value) bool) {
		for i, left := v.index+1, v.Len(); left > 0; left-- {
			item := v.tree.at(i)
			if i = item.end(); !yield(item) {
				return
			}
		}
	}
}

// Entries returns the keys and values of a map.
func (v Value) Entries() iter.Seq2[Value, Value] {
	return func(yield func(Value, Value) bool) {
		for i := v.index + 1; v.Kind() == Map && i < v.end(); {
			key := v.tree.at(i)
			value := v.tree.at(key.end())
			if i = value.end(); !yield(key, value) {
				return
			}
		}
	}
}

// Item returns the item at an index below Len.
func (v Value) Item(index int) Value {
	i := v.index + 1
	for range index {
		i += int(v.tree.nodes[i].size)
	}
	return v.tree.at(i)
}

// CopyTo copies the value into the memory of another, which must be the zero Value or an earlier copy.
func (v Value) CopyTo(to *Value) {
	if to.node = nil; !v.Present() {
		return
	}
	t := to.tree
	if t == nil {
		t = &tree{}
	}
	t.source, t.nodes = append(t.source[:0], v.Source()...), append(t.nodes[:0], v.tree.nodes[v.index:v.end()]...)
	for i := range t.nodes {
		t.nodes[i].from -= v.node.from
		t.nodes[i].to -= v.node.from
	}
	*to = t.at(0)
}

// Equal reports whether two values have the same [Value.String].
func (v Value) Equal(other Value) bool {
	return bytes.Equal(v.Source(), other.Source()) || v.String() == other.String()
}

// String returns a text that is the same for equal values, whatever their spacing and the order in their sets and maps. 5, 5.0 and "5"
// are equal.
func (v Value) String() string {
	if n, ok := v.Whole(); ok {
		return strconv.FormatInt(n, 10)
	}
	var items []string
	switch v.Kind() {
	case Nil:
		return "nil"
	case String:
		return strconv.Quote(string(v.Name()))
	case Keyword:
		return string(v.Source())
	case Atom:
		return decimal(string(v.Source()))
	case Map:
		for key, value := range v.Entries() {
			items = append(items, key.String()+" "+value.String())
		}
		slices.Sort(items)
		return "{" + strings.Join(items, ", ") + "}"
	}
	for item := range v.Items() {
		items = append(items, item.String())
	}
	if v.Kind() == Set {
		slices.Sort(items)
		return "#{" + strings.Join(items, " ") + "}"
	}
	return "[" + strings.Join(items, " ") + "]"
}

// decimal returns the shortest text of a number such as 1.50 or 1e3. It leaves alone what a float64 may not hold exactly.
func decimal(text string) string {
	f, err := strconv.ParseFloat(text, 64)
	if err != nil || len(text) > 16 || !strings.ContainsAny(text, ".eE") {
		return text
	}
	return strconv.FormatFloat(f, 'f', -1, 64)
}

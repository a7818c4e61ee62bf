package yamlfile

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"
)

// Problem is one mistake in a file.
type Problem struct {
	Line, Column int // from 1
	Text         string
}

// Error is every mistake in a file.
type Error struct {
	File     string
	Problems []Problem // in the order of the file
}

func (e *Error) Error() string {
	lines := make([]string, len(e.Problems))
	for i, p := range e.Problems {
		lines[i] = fmt.Sprintf("%s:%d:%d: %s", e.File, p.Line, p.Column, p.Text)
	}
	return strings.Join(lines, "\n")
}

// file collects the mistakes in a file while it is read.
type file struct {
	shape  []Problem // unknown keys, repeated keys and wrong types
	values []wrongValue
	kinds  map[string]reflect.Kind // the types that have been read, by name
}

// wrongValue is a mistake in a value. It is not reported if a mistake in file.shape may have caused it.
type wrongValue struct {
	Problem
	at     Value
	refers bool // it refers to another part of the file, and the mistake may be there
}

// problems returns the mistakes in the order of the file, without those that may only be consequences of others.
func (f *file) problems() []Problem {
	all := slices.Clone(f.shape)
	for _, w := range f.values {
		if len(f.shape) == 0 || !w.refers && w.at.node != nil && !slices.ContainsFunc(f.shape, w.at.contains) {
			all = append(all, w.Problem)
		}
	}
	slices.SortStableFunc(all, func(a, b Problem) int {
		return cmp.Or(cmp.Compare(a.Line, b.Line), cmp.Compare(a.Column, b.Column), strings.Compare(a.Text, b.Text))
	})
	return slices.Compact(all)
}

// Value is a value in a file. Its methods report mistakes at its place.
type Value struct {
	file *file
	path []string   // the keys that lead to it; positions in a list count from 1
	key  *yaml.Node // where its mistakes are reported: its key, or the value itself
	node *yaml.Node // nil: the file does not have this value
}

// At returns a value nested in v. Each element of path is a mapping key or a list position (from 0).
func (v Value) At(path ...any) Value {
	for _, part := range path {
		switch part := part.(type) {
		case int:
			v.path = append(slices.Clip(v.path), fmt.Sprint(part+1))
		default:
			v.path = append(slices.Clip(v.path), fmt.Sprint(part))
		}
		key, node := child(v.node, part)
		if v.node = node; node != nil {
			v.key = key
		}
	}
	return v
}

// child returns the value at a key or a list position, and the node at which its mistakes are reported. Both are nil if there is none.
func child(n *yaml.Node, part any) (key, node *yaml.Node) {
	n = resolve(n)
	switch i, isIndex := part.(int); {
	case n == nil:
	case isIndex && n.Kind == yaml.SequenceNode && i < len(n.Content):
		return n.Content[i], n.Content[i]
	case !isIndex && n.Kind == yaml.MappingNode:
		for k := len(n.Content) - 2; k >= 0; k -= 2 {
			if n.Content[k].Value == fmt.Sprint(part) {
				return n.Content[k], n.Content[k+1]
			}
		}
	}
	return nil, nil
}

// resolve returns the node that an alias stands for.
func resolve(n *yaml.Node) *yaml.Node {
	if n != nil && n.Kind == yaml.AliasNode {
		return n.Alias
	}
	return n
}

// Given reports whether the file has this value.
func (v Value) Given() bool { return v.node != nil }

// Path returns the keys that lead to the value. Positions in a list count from 1.
func (v Value) Path() []string { return v.path }

// Line returns the line where the value begins, from 1.
func (v Value) Line() int { return v.key.Line }

// contains reports whether a problem is at v or within it.
func (v Value) contains(p Problem) bool { return isAt(v.key, p) || isWithin(v.node, p) }

func isAt(n *yaml.Node, p Problem) bool { return n.Line == p.Line && n.Column == p.Column }

func isWithin(n *yaml.Node, p Problem) bool {
	return isAt(n, p) || slices.ContainsFunc(n.Content, func(inner *yaml.Node) bool { return isWithin(inner, p) })
}

// Wrong reports a mistake in v.
func (v Value) Wrong(format string, args ...any) { v.report(false, fmt.Sprintf(format, args...)) }

// Unresolved reports that v refers to something that the file does not have.
func (v Value) Unresolved(format string, args ...any) { v.report(true, fmt.Sprintf(format, args...)) }

func (v Value) report(refers bool, text string) {
	text, _, _ = strings.Cut(text, "\n") // some libraries repeat the value after the first line
	if len(v.path) > 0 {
		text = strings.Join(v.path, " ") + ": " + text
	}
	p := Problem{max(v.key.Line, 1), max(v.key.Column, 1), text}
	v.file.values = append(v.file.values, wrongValue{p, v, refers})
}

// Between checks that a number is in a range.
func (v Value) Between(n, least, most int) {
	if n < least || n > most {
		v.Wrong("%d: must be from %d to %d", n, least, most)
	}
}

// OneOf reports a mistake unless "known" contains the word. The argument "what" is the noun for the message, such as "driver".
func OneOf[T ~string](v Value, what string, word T, known []T) {
	if !slices.Contains(known, word) {
		v.Wrong("unknown %s %q: choose from %s", what, word, Join(known))
	}
}

// Join lists words in a message.
func Join[T ~string](words []T) string {
	all := make([]string, len(words))
	for i, w := range words {
		all[i] = string(w)
	}
	return strings.Join(all, ", ")
}

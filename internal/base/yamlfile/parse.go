package yamlfile

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"
)

// maxBytes is the maximum size of a file.
const maxBytes = 256 << 10

// Parse reads a file into a struct, and then calls validate with the whole file. If there are mistakes, the error is an [*Error] with
// all of them.
func Parse(name string, text []byte, into any, validate func(Value)) error {
	if len(text) > maxBytes {
		return &Error{name, []Problem{{1, 1, fmt.Sprintf("the file has %d bytes, more than %d", len(text), maxBytes)}}}
	}
	var root yaml.Node
	if err := yaml.Load(text, &root); err != nil {
		return &Error{name, explainSyntax(text, loadProblems(err, nil))}
	}
	if problems := Read(root.Content[0], into, validate); len(problems) > 0 {
		return &Error{name, explain(pasted(text), problems)}
	}
	return nil
}

// Read is like [Parse] for a file that is already a tree. It returns the mistakes.
func Read(root *yaml.Node, into any, validate func(Value)) []Problem {
	f := &file{kinds: map[string]reflect.Kind{}}
	top := Value{file: f, key: root, node: root}
	if short, ok := into.(Abbreviated); ok {
		short.SpellOut(top.node)
	}
	top.Load(into)
	validate(top)
	return f.problems()
}

// Abbreviated is a struct whose file has short forms. [Parse] lets it rewrite them before it reads the file.
type Abbreviated interface{ SpellOut(file *yaml.Node) }

// Extended is a struct whose mapping can have more keys than its fields. The caller reads their values with [Value.Load].
type Extended interface{ MoreKeys() []string }

// Advising is a struct that knows what users mean by some keys that it does not have. Advice returns what to write instead, or "". The
// value is "" unless it is a scalar.
type Advising interface {
	Advice(key, value string) string
}

// adviceFor returns the remedy for an unknown key in a mapping that is read into t.
func adviceFor(t reflect.Type, key string, value *yaml.Node) string {
	choices := "choose from " + Join(Keys(t))
	if a, ok := reflect.Zero(t).Interface().(Advising); ok {
		return cmp.Or(a.Advice(key, value.Value), choices)
	}
	return choices
}

// Load decodes v and stores the result through the pointer "into". It reports unknown keys, repeated keys and wrong types.
func (v Value) Load(into any) {
	v.file.checkKeys(v.node, reflect.TypeOf(into))
	if err := v.node.Load(into, yaml.WithUniqueKeys(false)); err != nil {
		v.file.shape = append(v.file.shape, loadProblems(err, v.file.kinds)...)
	}
}

// checkKeys reports unknown and repeated keys in n, which will be read into type t. If t is nil, every key is allowed.
func (f *file) checkKeys(n *yaml.Node, t reflect.Type) {
	if t != nil {
		n = resolve(n) // only with a known type: otherwise an alias that contains itself would recurse forever
	}
	for t != nil && t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if t != nil {
		f.kinds[t.String()] = t.Kind()
		unquote(n, t)
	}
	f.checkEdges(n)
	if n.Kind == yaml.SequenceNode {
		var inner reflect.Type
		if t != nil && t.Kind() == reflect.Slice {
			inner = t.Elem()
		}
		for _, item := range n.Content {
			f.checkKeys(item, inner)
		}
	}
	if n.Kind != yaml.MappingNode {
		return
	}
	keys := keysOf(t)
	seen := map[string]bool{}
	for i := 0; i+1 < len(n.Content); i += 2 {
		name := n.Content[i].Value
		var inner reflect.Type
		if known := slices.IndexFunc(keys, func(k key) bool { return k.name == name }); known >= 0 {
			inner = keys[known].holds
		} else if len(keys) > 0 {
			f.shape = append(f.shape, problem(n.Content[i], "unknown key %q: %s", name, adviceFor(t, name, n.Content[i+1])))
		} else if t != nil && t.Kind() == reflect.Map {
			inner = t.Elem()
		}
		if seen[name] {
			f.shape = append(f.shape, problem(n.Content[i], "the key %q appears twice", name))
		}
		seen[name] = true
		f.checkKeys(n.Content[i+1], inner)
	}
}

// Unquote lets a part of a file have numbers and truth values in quotes, where a value such as "like" needs them. [Parse] does that by
// itself, except within a type that reads itself.
func Unquote(n *yaml.Node, like any) {
	(&file{kinds: map[string]reflect.Kind{}}).checkKeys(n, reflect.TypeOf(like))
}

// unquote makes "3" the number 3, and "true" the truth value, where type t needs one.
func unquote(n *yaml.Node, t reflect.Type) {
	if n.Kind != yaml.ScalarNode || n.Style&(yaml.SingleQuotedStyle|yaml.DoubleQuotedStyle) == 0 {
		return
	}
	if zero := reflect.Zero(t); !zero.CanInt() && !zero.CanUint() && !zero.CanFloat() && t.Kind() != reflect.Bool {
		return
	}
	var plain yaml.Node
	if yaml.Load([]byte(n.Value), &plain) == nil && len(plain.Content) == 1 {
		if value := plain.Content[0]; slices.Contains([]string{"!!int", "!!float", "!!bool"}, value.ShortTag()) {
			n.Tag, n.Style, n.Value = value.ShortTag(), 0, value.Value
		}
	}
}

func problem(at *yaml.Node, format string, args ...any) Problem {
	return Problem{max(at.Line, 1), max(at.Column, 1), fmt.Sprintf(format, args...)}
}

// key is a key that a mapping can have.
type key struct {
	name  string
	holds reflect.Type // type of the value; nil for a key from Extended.MoreKeys
}

// keysOf returns the keys allowed in a mapping that is read into t, or nil if any key is allowed.
func keysOf(t reflect.Type) []key {
	if t == nil || t.Kind() != reflect.Struct {
		return nil
	}
	var keys []key
	for _, field := range reflect.VisibleFields(t) {
		if name, _, _ := strings.Cut(field.Tag.Get("yaml"), ","); name != "" {
			keys = append(keys, key{name, field.Type})
		}
	}
	if more, ok := reflect.Zero(t).Interface().(Extended); ok {
		for _, name := range more.MoreKeys() {
			keys = append(keys, key{name, nil})
		}
	}
	return keys
}

// Keys returns the keys of a mapping that is read into t, in the order of its fields.
func Keys(t reflect.Type) []string {
	var all []string
	for _, k := range keysOf(t) {
		all = append(all, k.name)
	}
	return all
}

// loadProblems returns the problems in an error of package yaml.
func loadProblems(err error, kinds map[string]reflect.Kind) []Problem {
	var problems []Problem
	if all, ok := errors.AsType[*yaml.LoadErrors](err); ok {
		for _, e := range all.Errors {
			problems = append(problems, loadProblem(e, kinds))
		}
		return problems
	}
	if one, ok := errors.AsType[*yaml.LoadError](err); ok {
		return []Problem{loadProblem(one, kinds)}
	}
	return []Problem{{1, 1, err.Error()}}
}

var wrongType = regexp.MustCompile("(?s)^cannot construct (\\S+) (?:`(.*)` )?into (\\S+)$")

func loadProblem(e *yaml.LoadError, kinds map[string]reflect.Kind) Problem {
	text := strings.TrimPrefix(e.Message, "yaml: ")
	switch text {
	case "no documents in stream":
		text = "the file is empty"
	case "expected single document, found multiple":
		text = "the file has several documents: remove the lines with ---"
	}
	if m := wrongType.FindStringSubmatch(text); m != nil {
		found := map[string]string{"!!seq": "a list", "!!map": "a mapping"}
		text = fmt.Sprintf("found %s where %s is needed", cmp.Or(m[2], found[m[1]], m[1]), plainType(m[3], kinds))
	}
	return Problem{max(e.Mark.Line, 1), max(e.Mark.Column, 1), text}
}

// plainType describes a Go type to somebody who writes YAML. kinds holds the types that have been read, by name.
func plainType(goType string, kinds map[string]reflect.Kind) string {
	if kind, ok := kinds[goType]; ok && kind != reflect.Slice {
		goType = kind.String()
	}
	switch {
	case strings.HasPrefix(goType, "[]"):
		return "a list"
	case strings.HasPrefix(goType, "int"):
		return "a whole number"
	case strings.HasPrefix(goType, "uint"):
		return "a whole number from 0"
	case strings.HasPrefix(goType, "float"):
		return "a number"
	case goType == "string":
		return "a word or text"
	case goType == "bool":
		return "true or false"
	}
	return "a mapping (lines with key: value)"
}

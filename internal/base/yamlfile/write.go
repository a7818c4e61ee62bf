package yamlfile

import (
	"fmt"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v4"
)

// Write returns a value as a file that [Parse] reads back. Fields with their zero value are left out.
func Write(value any) ([]byte, error) {
	n, err := Node(value)
	if err != nil {
		return nil, err
	}
	n.Style = 0
	return yaml.Dump(n, yaml.WithIndent(2), yaml.WithCompactSeqIndent(false), yaml.WithLineWidth(-1))
}

// Node returns a value as YAML, without the fields that have their zero value. Short mappings and lists take one line.
func Node(value any) (*yaml.Node, error) {
	if m, ok := value.(yaml.Marshaler); ok {
		plain, err := m.MarshalYAML()
		if err != nil {
			return nil, err
		}
		return Node(plain)
	}
	switch n := value.(type) {
	case yaml.Node:
		return &n, nil
	case *yaml.Node:
		return n, nil
	}
	switch v := reflect.ValueOf(value); v.Kind() {
	case reflect.Pointer:
		return Node(v.Elem().Interface())
	case reflect.Struct:
		return collection(yaml.MappingNode, Fields(value))
	case reflect.Map:
		return collection(yaml.MappingNode, entries(v))
	case reflect.Slice:
		var items []any
		for _, item := range v.Seq2() {
			items = append(items, item.Interface())
		}
		return collection(yaml.SequenceNode, items)
	}
	return scalar(value)
}

// unquoted matches the usual keys, names and durations. Of these, only the reserved words need quotes.
var (
	unquoted = regexp.MustCompile(`^(?:[a-z][a-z0-9_-]*|[0-9.]+m?s)$`)
	reserved = regexp.MustCompile(`^(?:y|n|yes|no|on|off|true|false|null)$`)
)

// scalar takes a short way for the usual values, because the library encodes a node by writing a document and parsing it.
func scalar(value any) (*yaml.Node, error) {
	n := &yaml.Node{Kind: yaml.ScalarNode}
	switch v := value.(type) {
	case int:
		n.Tag, n.Value = "!!int", strconv.Itoa(v)
		return n, nil
	case string:
		if unquoted.MatchString(v) && !reserved.MatchString(v) {
			n.Tag, n.Value = "!!str", v
			return n, nil
		}
	}
	return n, n.Encode(value)
}

// Mapping returns a mapping with one line for each key. pairs holds keys and values in turn.
func Mapping(pairs ...any) (*yaml.Node, error) {
	n, err := collection(yaml.MappingNode, pairs)
	if err == nil {
		n.Style = 0
	}
	return n, err
}

// Fields returns the keys and values of a struct in turn, without the fields that have their zero value.
func Fields(value any) (pairs []any) {
	v := reflect.ValueOf(value)
	for _, field := range reflect.VisibleFields(v.Type()) {
		if name, _, _ := strings.Cut(field.Tag.Get("yaml"), ","); name != "" && !v.FieldByIndex(field.Index).IsZero() {
			pairs = append(pairs, name, v.FieldByIndex(field.Index).Interface())
		}
	}
	return pairs
}

func entries(m reflect.Value) (pairs []any) {
	byKey := map[string]any{}
	for key, value := range m.Seq2() {
		byKey[fmt.Sprint(key)] = value.Interface()
	}
	for _, key := range slices.Sorted(maps.Keys(byKey)) {
		pairs = append(pairs, key, byKey[key])
	}
	return pairs
}

// maxFlowWidth is about the widest collection that is written on one line.
const maxFlowWidth = 100

func collection(kind yaml.Kind, content []any) (*yaml.Node, error) {
	n := &yaml.Node{Kind: kind}
	for _, value := range content {
		inner, err := Node(value)
		if err != nil {
			return nil, err
		}
		n.Content = append(n.Content, inner)
	}
	if width(n) <= maxFlowWidth {
		n.Style = yaml.FlowStyle
	}
	return n, nil
}

// width estimates the characters that a node takes on one line. It is above maxFlowWidth if a part needs lines of its own.
func width(n *yaml.Node) int {
	sum := len(n.Value) + 2
	for _, inner := range n.Content {
		if inner.Kind != yaml.ScalarNode && inner.Style != yaml.FlowStyle || strings.Contains(inner.Value, "\n") {
			return maxFlowWidth + 1
		}
		sum += width(inner)
	}
	return sum
}

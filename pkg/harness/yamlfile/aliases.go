package yamlfile

import (
	"reflect"

	"go.yaml.in/yaml/v4"

	"whitewater/internal/base/yamlfile"
)

type (
	Abbreviated = yamlfile.Abbreviated
	Duration    = yamlfile.Duration
	Error       = yamlfile.Error
	Extended    = yamlfile.Extended
	Problem     = yamlfile.Problem
	Value       = yamlfile.Value
	Words       = yamlfile.Words
)

const AnyPlaceholder = yamlfile.AnyPlaceholder

func Escape(text string) string { return yamlfile.Escape(text) }

func EscapeAll(words []string) (escaped []string) { return yamlfile.EscapeAll(words) }

func Expand(text string, value func(name string) string) string { return yamlfile.Expand(text, value) }

func Fields(value any) (pairs []any) { return yamlfile.Fields(value) }

func Join[T ~string](words []T) string { return yamlfile.Join[T](words) }

func Keys(t reflect.Type) []string { return yamlfile.Keys(t) }

func Mapping(pairs ...any) (*yaml.Node, error) { return yamlfile.Mapping(pairs...) }

func Node(value any) (*yaml.Node, error) { return yamlfile.Node(value) }

func OneOf[T ~string](v Value, what string, word T, known []T) {
	yamlfile.OneOf[T](v, what, word, known)
}

func Parse(name string, text []byte, into any, validate func(Value)) error {
	return yamlfile.Parse(name, text, into, validate)
}

func Read(root *yaml.Node, into any, validate func(Value)) []Problem {
	return yamlfile.Read(root, into, validate)
}

func Unquote(n *yaml.Node, like any) { yamlfile.Unquote(n, like) }

func Write(value any) ([]byte, error) { return yamlfile.Write(value) }

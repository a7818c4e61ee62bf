package compose

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/schema"
	"github.com/santhosh-tekuri/jsonschema/v6"
	"go.yaml.in/yaml/v4"

	"whitewater/internal/base/yamlfile"
)

// findPasted returns an error for the tabs, special spaces and Markdown fences that YAML misreads; nil if there are none.
func (r *reader) findPasted() error {
	var all []error
	for _, file := range slices.Sorted(maps.Keys(r.texts)) {
		if problems := yamlfile.Pasted(r.texts[file]); len(problems) > 0 {
			all = append(all, &yamlfile.Error{File: file, Problems: problems})
		}
	}
	return errors.Join(all...)
}

// findTypos returns an error for the keys that the compose specification does not have, in the first file that has some; nil if it finds
// none. compose-go refuses them without a line, and only with the words "false schema".
func (r *reader) findTypos() error {
	const url = "compose-spec.json"
	compiler := jsonschema.NewCompiler()
	text, err := jsonschema.UnmarshalJSON(strings.NewReader(schema.Schema))
	if err := errors.Join(err, compiler.AddResource(url, text)); err != nil {
		return err
	}
	spec, err := compiler.Compile(url)
	if err != nil {
		return err
	}
	for _, file := range slices.Sorted(maps.Keys(r.texts)) {
		source := r.source(file)
		if len(source.Content) != 1 {
			continue
		}
		if typos := typosIn(file, source.Content[0], formsOf(spec)); len(typos) > 0 {
			return errors.Join(typos...)
		}
	}
	return nil
}

// formsOf returns a schema and all that it is made of.
func formsOf(s *jsonschema.Schema) []*jsonschema.Schema {
	if s == nil {
		return nil
	}
	all := []*jsonschema.Schema{s}
	for _, part := range slices.Concat(s.AllOf, s.OneOf, []*jsonschema.Schema{s.Ref}) {
		all = append(all, formsOf(part)...)
	}
	return all
}

func typosIn(file string, n *yaml.Node, forms []*jsonschema.Schema) (typos []error) {
	if n.Kind != yaml.MappingNode {
		return nil
	}
	closed := slices.ContainsFunc(forms, func(s *jsonschema.Schema) bool {
		return s.AdditionalProperties == false || s.UnevaluatedProperties != nil
	})
	for pair := range slices.Chunk(n.Content, 2) {
		key := pair[0]
		inner, known := formsUnder(key.Value, forms)
		if closed && len(inner) == 0 && len(known) > 0 && key.Value != "<<" {
			typos = append(typos, fmt.Errorf("%s:%d:%d: unknown key %q: %s", file, key.Line, key.Column, key.Value, adviceFor(key.Value, known)))
		}
		typos = append(typos, typosIn(file, pair[1], inner)...)
	}
	return typos
}

// formsUnder returns the schemas of a key's value, and the names of all keys.
func formsUnder(key string, forms []*jsonschema.Schema) (inner []*jsonschema.Schema, known []string) {
	for _, s := range forms {
		inner, known = append(inner, formsOf(s.Properties[key])...), slices.AppendSeq(known, maps.Keys(s.Properties))
		for pattern, value := range s.PatternProperties {
			if pattern.MatchString(key) {
				inner = append(inner, formsOf(value)...)
			}
		}
	}
	slices.Sort(known)
	return inner, slices.Compact(known)
}

// adviceFor offers the keys that begin alike, if there are some. A service has about ninety.
func adviceFor(key string, known []string) string {
	alike := slices.DeleteFunc(slices.Clone(known), func(k string) bool { return !strings.HasPrefix(k, key[:min(2, len(key))]) })
	if len(alike) == 0 {
		return "choose from " + yamlfile.Join(known)
	}
	return "did you mean " + strings.Join(alike, " or ") + "?"
}

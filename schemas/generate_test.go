package schemas_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/driver"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
	"whitewater/internal/system"
	"whitewater/pkg/chaos"
)

type schema = map[string]any

// generator makes the schema of one kind of file.
type generator struct {
	parse func(text []byte) error
	keys  *keys
	defs  schema // the structs, by name
}

// place leads from the top of a file to a value. Its parts are keys, and 0 for an element of a list.
type place []any

func (p place) in(part any) place { return append(slices.Clone(p), part) }

// generate returns the text of a schema. "root" is the type that parse reads.
func generate(title string, root reflect.Type, parse func([]byte) error, keys *keys) ([]byte, error) {
	g := &generator{parse: parse, keys: keys, defs: schema{}}
	top := g.object(root, nil)
	maps.Copy(top, schema{"$schema": "http://json-schema.org/draft-07/schema#", "title": title, "type": "object", "definitions": g.defs})
	var text strings.Builder
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", " ")
	err := encoder.Encode(top)
	return []byte(text.String()), err
}

// As in the parser, a key may be empty, a text may look like a number, and a number or a truth value may stand in quotes.
func text() schema { return schema{"type": []string{"string", "number", "boolean", "null"}} }

func quotable(kind, pattern string) schema {
	return schema{"type": []string{kind, "string", "null"}, "pattern": "^(" + pattern + ")$", "patternErrorMessage": "must be of the type " + kind}
}

func listOf(item schema) schema { return schema{"type": []string{"array", "null"}, "items": item} }

func mapOf(value schema) schema {
	return schema{"type": []string{"object", "null"}, "additionalProperties": value}
}

func oneOrList(item schema) schema { return schema{"anyOf": []schema{item, listOf(item)}} }

// define returns a reference to a definition. It makes the definition at the first use of its name.
func (g *generator) define(name string, make func() schema) schema {
	if g.defs[name] == nil {
		g.defs[name] = true // a step contains steps
		g.defs[name] = make()
	}
	return schema{"allOf": []schema{{"$ref": "#/definitions/" + name}}} // beside $ref, a description would be ignored
}

// special returns the schema of a type that reads itself; nil for others.
func (g *generator) special(t reflect.Type, at place) schema {
	switch t {
	case reflect.TypeFor[yamlfile.Duration]():
		return g.define("duration", func() schema {
			s := quotable("integer", `\+?(0|(([0-9]+\.?[0-9]*|\.[0-9]+)(ns|us|µs|μs|ms|s|m|h))+)`)
			s["patternErrorMessage"], s["minimum"], s["maximum"], s["examples"] = "write a duration like 500ms or 2s", 0, 0, []string{"500ms", "2s"}
			return s
		})
	case reflect.TypeFor[yamlfile.Words]():
		return oneOrList(g.word(at.in(0)))
	case reflect.TypeFor[selector.Selector]():
		return g.define("nodes", func() schema {
			return oneOrList(schema{"type": "string", "examples": []string{
				selector.Leader, selector.Follower, selector.Followers, selector.Minority, selector.Majority, selector.All, "1 all", "n1", selector.Rest,
			}})
		})
	case reflect.TypeFor[system.Tests]():
		return schema{"anyOf": []schema{{"type": "string"}, g.structure(t, at)}}
	case reflect.TypeFor[step.Skip]():
		return schema{"anyOf": []schema{g.of(reflect.TypeFor[yamlfile.Duration](), at), g.structure(t, at)}}
	case reflect.TypeFor[system.Build]():
		return schema{"anyOf": []schema{text(), g.structure(t, at)}}
	case reflect.TypeFor[system.Roles]():
		return mapOf(g.of(t.Elem(), at.in("a")))
	case reflect.TypeFor[system.Dependencies]():
		conditions := schema{"enum": []string{system.Started, system.Healthy, system.Completed}}
		return schema{"anyOf": []schema{oneOrList(text()), mapOf(conditions)}}
	case reflect.TypeFor[yaml.Node]():
		return schema{}
	}
	return nil
}

// of returns the schema of a value.
func (g *generator) of(t reflect.Type, at place) schema {
	if s := g.special(t, at); s != nil {
		return s
	}
	switch zero := reflect.Zero(t); {
	case t.Kind() == reflect.Pointer:
		return g.of(t.Elem(), at)
	case t.Kind() == reflect.String:
		return g.word(at)
	case t.Kind() == reflect.Bool:
		return quotable("boolean", "true|True|TRUE|false|False|FALSE|y|Y|yes|Yes|YES|n|N|no|No|NO|on|On|ON|off|Off|OFF")
	case zero.CanInt() || zero.CanUint():
		return quotable("integer", "[-+]?([0-9][0-9_]*|0[xob][0-9a-fA-F_]+)")
	case zero.CanFloat():
		return quotable("number", `[-+]?([0-9][0-9_]*\.?[0-9]*|\.[0-9]+)([eE][-+]?[0-9]+)?`)
	case t.Kind() == reflect.Slice:
		return listOf(g.of(t.Elem(), at.in(0)))
	case t.Kind() == reflect.Map:
		return g.mapping(t.Elem(), at)
	case t.Kind() == reflect.Struct:
		return g.structure(t, at)
	}
	return schema{}
}

// mapping returns the schema of a map. If the parser knows only certain keys, it lists them.
func (g *generator) mapping(value reflect.Type, at place) schema {
	keys := g.choices(at, schema{unknownWord: nil})
	if len(keys) == 0 {
		return mapOf(g.of(value, at.in("a")))
	}
	properties := schema{}
	for _, key := range keys {
		properties[key] = g.of(value, at.in(key))
	}
	return schema{"type": []string{"object", "null"}, "properties": properties, "additionalProperties": false}
}

// structure returns the schema of a struct. One that embeds a selector can be written as that selector.
func (g *generator) structure(t reflect.Type, at place) schema {
	var forms []schema
	if f, ok := t.FieldByName("Selector"); ok && f.Anonymous {
		forms = append(forms, g.of(f.Type, at))
	}
	if len(yamlfile.Keys(t)) > 0 {
		forms = append(forms, g.define(t.String(), func() schema { return g.object(t, at) }))
	}
	if len(forms) == 1 {
		return forms[0]
	}
	return schema{"anyOf": forms}
}

func (g *generator) object(t reflect.Type, at place) schema {
	properties := schema{}
	for _, field := range reflect.VisibleFields(t) {
		key, _, _ := strings.Cut(field.Tag.Get("yaml"), ",")
		if key == "" || key == "-" {
			continue
		}
		s := g.of(field.Type, at.in(key))
		if amend := amendments()[t.String()+" "+key]; amend != nil {
			s = amend(s)
		}
		g.keys.describe(t.String(), key, s, nil)
		properties[key] = s
	}
	s := schema{"type": []string{"object", "null"}, "properties": properties, "additionalProperties": false}
	var one []schema
	for _, action := range actionsOf(t) {
		value := g.of(reflect.TypeOf(action), at.in(action.Key()))
		g.keys.describe(t.String(), action.Key(), value, action)
		properties[action.Key()], one = value, append(one, schema{"required": []string{action.Key()}})
	}
	if t == reflect.TypeFor[plan.Step]() {
		one = append(one, schema{"required": []string{"repeat"}})
	}
	if one != nil {
		s["oneOf"] = one
	}
	if t == reflect.TypeFor[system.System]() { // what its nodes run
		s["anyOf"] = []schema{
			{"required": []string{"command", "ports"}}, {"required": []string{"image", "ports"}}, {"required": []string{"build", "ports"}}, {"required": []string{"roles"}},
		}
	}
	if keys := required()[t.String()]; keys != nil {
		s["required"] = keys
	}
	return s
}

// actionsOf returns the actions of which a mapping must have one.
func actionsOf(t reflect.Type) (all []stage.Keyed) {
	switch t {
	case reflect.TypeFor[plan.Step]():
		for _, a := range step.All() {
			all = append(all, a)
		}
	case reflect.TypeFor[fault.Reaction]():
		for _, a := range fault.Reactions() {
			all = append(all, a)
		}
	}
	return all
}

func required() map[string][]string {
	return map[string][]string{"system.System": {"name"}, "registry.Spec": {"driver", "url"}, "plan.Plan": {"name"}}
}

// amendments change the schemas of keys whose type and error message do not tell enough.
func amendments() map[string]func(schema) schema {
	enum := func(words ...string) func(schema) schema { return func(schema) schema { return schema{"enum": words} } }
	numbered := func(s schema) schema { return schema{"anyOf": []schema{s, mapOf(quotable("integer", "[0-9]+"))}} }
	open := func(s schema) schema { return schema{"anyOf": []schema{s, oneOrList(text())}} } // the file can define further words
	onRole := func(s schema) schema {                                                        // only under healthy can a call name a role
		return schema{"anyOf": []schema{s, oneOrList(schema{"type": "object", "properties": schema{"on": text()}})}}
	}
	return map[string]func(schema) schema{
		"system.System healthy":      onRole,
		"system.System ports":        numbered,
		"system.Role ports":          numbered,
		"system.List of":             open,
		"plan.Step if":               open,
		"system.Call process":        func(s schema) schema { s["examples"] = []string{system.ProcessStart, system.ProcessStop}; return s },
		"registry.Spec read_concern": enum(driver.ReadConcerns()...),
		"fault.Partition shape":      enum(chaos.ShapeBridge, chaos.ShapeRing),
		"fault.Partition mode":       enum(chaos.ModeBlackHole, chaos.ModeRefuse),
		"fault.Partition one_way":    enum(chaos.OneWayCall, chaos.OneWayPackets),
	}
}

const unknownWord = "zzz"

var choicesInError = regexp.MustCompile(`(?m)"` + unknownWord + `": (?:choose from|use|must be one of|want) ([\w-]+(?:(?:, | or )[\w-]+)*)$`)

// word returns the schema of a text. If the parser knows only certain words, it lists them.
func (g *generator) word(at place) schema {
	if words := g.choices(at, unknownWord); len(words) > 0 {
		return schema{"enum": words}
	}
	return text()
}

// choices gives the parser a file that has only this value, and returns the words that it asks for instead.
func (g *generator) choices(at place, value any) []string {
	for _, part := range slices.Backward(at) {
		if key, ok := part.(string); ok {
			value = schema{key: value}
		} else {
			value = []any{value}
		}
	}
	file, _ := json.Marshal(value) // maps, lists and texts cannot fail
	if m := choicesInError.FindStringSubmatch(fmt.Sprint(g.parse(file))); m != nil {
		return strings.Split(strings.ReplaceAll(m[1], " or ", ", "), ", ")
	}
	return nil
}

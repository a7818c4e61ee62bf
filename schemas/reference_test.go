package schemas_test

import (
	"cmp"
	"errors"
	"flag"
	"path"
	"slices"
	"strings"
	"testing"

	"whitewater/internal/base/reference"
	"whitewater/internal/plan"
	"whitewater/internal/plan/selector"
	"whitewater/internal/plan/stage"
)

var update = flag.Bool("update", false, "rewrite the schemas, and their pages in docs/reference")

func TestReference_SchemasAndPages(t *testing.T) {
	for _, kind := range []kind{systems(), scenarios()} {
		ks := readKeys(t, kind.name+".keys")
		text, err := generate("A "+kind.name+" file of Whitewater's harness", kind.root, kind.parse, ks)
		if err != nil {
			t.Fatal(err)
		}
		tables := map[string]string{}
		for _, k := range ks.all {
			if k.schema == nil {
				t.Fatalf("schemas/%s has %s twice, or %v has no such key", ks.file, k.name, k.types)
			}
			head, row := ks.row(k)
			tables[k.table] = cmp.Or(tables[k.table], head) + row
		}
		if kind.name == scenarios().name {
			tables["selectors"] = selectorTable(t)
		}
		page := "../docs/reference/" + kind.name + "-file.md"
		if err := errors.Join(reference.File(kind.file(), string(text), *update), reference.Page(page, tables, *update)); err != nil {
			t.Error(err)
		}
	}
}

// row returns the head of a key's table, and the key's row. Steps and conditions have no defaults, but need abilities.
func (ks *keys) row(k *key) (head, row string) {
	name, form, example := reference.Code(k.name), ks.typeOf(k.schema), reference.Code(k.line())
	switch k.table {
	case "steps":
		effects := ""
		if f, ok := k.action.(stage.Fault); ok {
			effects = reference.Code(f.Proof()...)
		}
		return reference.Head("step", "what it does", "type", "effects", "needs", "example"), reference.Row(name, k.description, form, effects, needs(k.action), example)
	case "await":
		s, err := plan.Parse("a.yaml", k.fileWith(ks.t, scenarios().minimal, k.line()))
		if err != nil {
			ks.t.Fatal(err)
		}
		return reference.Head("condition", "holds when", "type", "needs", "example"), reference.Row(name, k.description, form, needs(s.Timeline[1].Action), example)
	}
	return reference.Head("key", "meaning", "type", "default", "example"), reference.Row(name, k.description, form, k.preset, example)
}

// needs names what a step needs, by the keys of the system file.
func needs(a stage.Keyed) string {
	var names []string
	for _, need := range a.Needs() {
		if !slices.Contains(names, need.Key()) {
			names = append(names, need.Key())
		}
	}
	return reference.Code(names...)
}

// maxChoices is the most words that a cell lists. Longer lists have a page of their own.
const maxChoices = 9

// typeOf puts a schema into words.
func (ks *keys) typeOf(s schema) string {
	if refs, ok := s["allOf"].([]schema); ok {
		name := path.Base(refs[0]["$ref"].(string))
		if i := slices.IndexFunc(ks.all, func(k *key) bool { return slices.Contains(k.types, name) }); i >= 0 {
			return "[object](#" + ks.all[i].table + ")"
		}
		return strings.Replace(name, "nodes", "[nodes](#selectors)", 1)
	}
	if forms, ok := s["anyOf"].([]schema); ok {
		first, second := ks.typeOf(forms[0]), ks.typeOf(forms[1])
		switch {
		case second == "list of "+first:
			return first + " or list"
		case forms[1]["anyOf"] != nil: // it only allows names that the file defines
			return first
		}
		return first + " or " + second
	}
	if words, ok := s["enum"].([]string); ok {
		if len(words) > maxChoices {
			return "string"
		}
		return reference.Code(words...)
	}
	if item, ok := s["items"].(schema); ok {
		return "list of " + ks.typeOf(item)
	}
	if value, ok := s["additionalProperties"].(schema); ok {
		return "map of " + ks.typeOf(value)
	}
	switch types := s["type"].(type) {
	case []string:
		return strings.Replace(types[0], "object", "map", 1)
	case string:
		return types
	}
	return "any"
}

// selectorTable lists the selectors, and tries each in a step.
func selectorTable(t *testing.T) string {
	table := reference.Head("selector", "picks", "example")
	for _, s := range [][3]string{
		{"n1", "this node", "kill: n1"},
		{"L1", "the nodes that an earlier step named with `as`", "restart: L1"},
		{selector.Leader, "the leader, as soon as there is one; with groups, that of a random group", "kill: leader"},
		{selector.Leaders, "the leader of every group", "pause: leaders"},
		{selector.Follower, "one voter that does not lead", "kill: follower"},
		{selector.Followers, "all voters that do not lead", "pause: followers"},
		{selector.Minority, "the largest minority of at least three voters", "power: minority"},
		{selector.Majority, "the smallest majority of the voters", "kill: majority"},
		{"role NAME", "all nodes of a role", "kill: role replica"},
		{"SERVICE", "all nodes of a service; `api-2` is one of them", "kill: api"},
		{selector.All, "all nodes except those of spared services", "power: all"},
		{selector.Any, "any one node; only in `await`", "await: {elected: any}"},
		{selector.Rest, "all nodes that are in no earlier group of a partition", "partition: {groups: [n1, rest]}"},
		{selector.Clients, "all clients; only in partitions and toxics", "partition: {groups: [clients, leader]}"},
		{"NUMBER …", "this many of them, at random", "kill: 2 followers"},
		{"… not …", "all except these", "kill: follower not L1"},
		{"… of …", "only within a group, which is given by its name or by one of its nodes", "kill: leader of n1"},
		{"[…, …]", "all that are listed", "kill: [n1, L1]"},
	} {
		if err := scenarios().parse([]byte(scenarios().minimal + "timeline: [{bind: n2, as: L1}, {" + s[2] + "}]")); err != nil {
			t.Errorf("%s: %v", s[2], err)
		}
		table += reference.Row(reference.Code(s[0]), s[1], reference.Code(s[2]))
	}
	return table
}

package yamlfile

import (
	"strings"
	"testing"
)

type shop struct {
	Name  string           `yaml:"name"`
	Open  Duration         `yaml:"open"`
	Seats int              `yaml:"seats"`
	Items []item           `yaml:"items"`
	Price map[string]price `yaml:"price"`
}

type item struct {
	ID string `yaml:"id"`
}

type price struct {
	Cents *int `yaml:"cents"`
}

func (s *shop) validate(v Value) {
	v.At("seats").Between(s.Seats, 0, 9)
	for i, it := range s.Items {
		v.At("items", i, "id").Placeholders(it.ID, []string{"name"})
	}
	for name, p := range s.Price {
		if p.Cents == nil {
			v.At("price", name).Wrong("has no cents")
		}
	}
}

func TestParse_PlacesMistakes(t *testing.T) {
	for text, want := range map[string]string{
		"name: a\nseats: 10":                       "f:2:1: seats: 10: must be from 0 to 9",
		"open: soon":                               `f:1:7: "soon" is not a duration: write one like 500ms or 2s`,
		"items: [{id: a}, {id: b, color: red}]":    `f:1:26: unknown key "color": choose from id`,
		"items:\n  - {id: \"${name} $${x} ${x}\"}": "f:2:6: items 1 id: unknown placeholder ${x}: choose from name; write $${x} for the text itself",
		"items: [{id: \"${name} ${\"}]":            "f:1:10: items 1 id: a placeholder is not closed: write ${name}",
		"price: {tea: {cents: 1}, milk: {}}":       "f:1:26: price milk: has no cents",
		"name: [a, b]\nname: c":                    "f:1:7: found a list where a word or text is needed\nf:2:1: the key \"name\" appears twice",
		"price: {tea: {cents: 1, cnets: 2}}":       `f:1:25: unknown key "cnets": choose from cents`,
		"a: b: c":                                  "f:1:5: mapping values are not allowed in this context",
		"- a":                                      "f:1:1: found a list where a mapping (lines with key: value) is needed",
		"name: " + strings.Repeat("x", maxBytes):   "f:1:1: the file has 262150 bytes, more than 262144",
		"":                                         "f:1:1: the file is empty",
		"name: a\n---\nname: b":                    "f:1:1: the file has several documents: remove the lines with ---",
	} {
		s := &shop{}
		if err := Parse("f", []byte(text), s, s.validate); err == nil || err.Error() != want {
			t.Errorf("%.60q: error %q, want %q", text, err, want)
		}
	}
}

func FuzzParse(f *testing.F) {
	for _, text := range []string{
		"name: a\nopen: 5s\nseats: 3\nitems: [{id: \"${name}\"}]\nprice: {tea: {cents: 1}}",
		"a: &a [*a]", "items: &i [{id: b}]\nprice: *i", "<<: {name: a}", "name: !!binary x", "? [a]\n: b", "---\n---", "#", "\x00", "items: [{id: \"${\"}]",
	} {
		f.Add([]byte(text))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		s := &shop{}
		if err := Parse("f", text, s, s.validate); err != nil && !strings.HasPrefix(err.Error(), "f:") {
			t.Errorf("an error without a line: %v", err)
		}
	})
}

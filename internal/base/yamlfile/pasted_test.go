package yamlfile

import (
	"strings"
	"testing"
	"time"
)

func TestParse_FilesAsPeopleTypeThem(t *testing.T) {
	for _, text := range []string{
		"seats: \"3\"\nopen: '2s'\nprice: {tea: {cents: ' 7'}}\nname: \"08\"\n",
		"\ufeffseats: 3\r\nopen: 2s\r\nprice:\r\n  tea: {cents: 7}\r\nname: '08'\r\n",
		"# a\u00a0comment with “quotes”\nseats:\t3\nopen: 2s\nprice: {tea: {cents: 7}}\nname: '08'\nitems: [{id: \"a\u00a0b\"}]",
	} {
		s := &shop{}
		if err := Parse("f", []byte(text), s, s.validate); err != nil {
			t.Errorf("%q: %v", text, err)
		} else if s.Seats != 3 || s.Name != "08" || s.Open != Duration(2*time.Second) || *s.Price["tea"].Cents != 7 {
			t.Errorf("%q was read as %+v", text, s)
		}
	}
}

func TestParse_NamesPastedCharacters(t *testing.T) {
	for text, want := range map[string]string{
		"items:\n\t- id: a\n":                       "f:2:1: a tab indents this line",
		"price:\n  tea:\n  \tcents: 1\n":            "f:3:3: a tab indents this line",
		"name: a\nseats:\u00a03\nopen: 1s\n":        "f:2:7: a non-breaking space (U+00A0)",
		"price:\n\u00a0\u00a0tea: {cents: 1}\n":     "f:2:1: a non-breaking space (U+00A0)",
		"items: [{id: a\u00a0}]\n":                  "f:1:15: a non-breaking space (U+00A0)",
		"```yaml\nname: a\n```\n":                   "f:1:1: ``` is a Markdown fence, not YAML: remove this line\nf:3:1: ```",
		"name: a\n```\n":                            "f:2:1: ``` is a Markdown fence",
		"seats: “3”\n":                              "f:1:8: a typographic quote (“)",
		"se\u200bats: 3\n":                          "f:1:3: an invisible character (U+200B)",
		"name: \"a\u00a0b\"\nseats: \"many\"\n":     "f:2:8: found many where a whole number is needed",
		"name: \"a\u00a0b\"\nopen: 1s\nseats: a: b": "f:3:9: mapping values are not allowed",
	} {
		s := &shop{}
		if err := Parse("f", []byte(text), s, s.validate); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%q: error %q, want %q", text, err, want)
		}
	}
}

package schemas_test

import (
	"cmp"
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"

	"whitewater/internal/base/reference"
	"whitewater/internal/driver/drivertest"
	"whitewater/internal/plan/stage"
)

// key is a line of system.keys or scenario.keys. These files have sections:
//
//	# table | Go types | context | siblings
//	key | description | default | example | siblings
//
// The table is a block of the reference page, and the anchor of its heading. To try an example, the test puts it and its siblings in place
// of the context's @, and adds the result to a minimal file, from which null removes a key. Siblings are optional, and those of a key replace
// those of its section. A step describes itself in Go, and has - for a description.
type key struct {
	table, context, siblings           string
	types                              []string
	name, description, preset, example string

	// The generator sets these.
	schema schema
	action stage.Keyed
}

// keys are those of one kind of file, in the order of the reference.
type keys struct {
	t    *testing.T
	file string
	all  []*key
}

func readKeys(t *testing.T, file string) *keys {
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	ks, section := &keys{t: t, file: file}, key{}
	for line := range strings.SplitSeq(string(text), "\n") {
		cells := append(strings.Split(line, " | "), "", "", "", "")
		switch {
		case line == "" || strings.HasPrefix(line, "//"):
		case strings.HasPrefix(line, "# "):
			section = key{table: cells[0][2:], types: strings.Fields(cells[1]), context: cells[2], siblings: cells[3]}
		case slices.Contains(cells[:4], ""):
			t.Errorf("%s: write key | description | default | example in the line %q", file, line)
		default:
			k := section
			k.name, k.description, k.preset, k.example, k.siblings = cells[0], cells[1], cells[2], cells[3], cmp.Or(cells[4], k.siblings)
			ks.all = append(ks.all, &k)
		}
	}
	return ks
}

var link = regexp.MustCompile(`\[([^\]]*)\]\([^)]*\)`)

// describe adds the description, the default and the example to the schema of a key. action is nil for the field of a struct.
func (ks *keys) describe(owner, name string, s schema, action stage.Keyed) {
	i := slices.IndexFunc(ks.all, func(k *key) bool { return k.name == name && slices.Contains(k.types, owner) })
	if i < 0 {
		ks.t.Errorf("schemas/%s: add `%s | description | default | example` to a section of %s", ks.file, name, owner)
		return
	}
	k := ks.all[i]
	k.schema, k.action = s, action
	var text string
	switch {
	case action != nil:
		k.description = reference.Sentence(action.Does())
	case strings.HasPrefix(k.preset, "required"):
		text = " " + reference.Sentence(k.preset)
	default:
		text = " Default: " + k.preset + "."
	}
	s["description"] = link.ReplaceAllString(k.description+text, "$1") + " Example: " + reference.Code(k.line())
}

func (k *key) line() string { return k.name + ": " + k.example }

// fileWith returns a whole file that has a line in the key's place.
func (k *key) fileWith(t *testing.T, minimal, line string) []byte {
	own := merged(t, "{"+k.siblings+"}", line)
	return merged(t, minimal, "{"+strings.Replace(k.context, "@", string(own[1:len(own)-1]), 1)+"}")
}

// merged joins two YAML mappings into one of JSON. The second wins.
func merged(t *testing.T, first, second string) []byte {
	all := schema{}
	for _, text := range []string{first, second} {
		var one schema
		if err := yaml.Load([]byte(text), &one); err != nil {
			t.Fatalf("%v in %s", err, text)
		}
		maps.Copy(all, one)
	}
	maps.DeleteFunc(all, func(_ string, value any) bool { return value == nil })
	text, err := json.Marshal(all)
	if err != nil {
		t.Fatal(err)
	}
	return text
}

// Each example is valid for the parser and for the schema, and a required key is really required.
func TestKeys_ExamplesAreValid(t *testing.T) {
	_, client := drivertest.NewCertificates(t)
	for _, kind := range []kind{systems(), scenarios()} {
		t.Run(kind.name, func(t *testing.T) {
			validate, ks := kind.validator(t), readKeys(t, kind.name+".keys")
			t.Chdir(filepath.Dir(client.CA)) // the parser opens the files under tls
			for _, k := range ks.all {
				file := k.fileWith(t, kind.minimal, k.line())
				if err := cmp.Or(kind.parse(file), validate(file)); err != nil {
					t.Errorf("the example %q under %s: %v\nin %s", k.line(), k.table, err, file)
				}
				if k.preset == "required" && k.context != "@" && kind.parse(k.fileWith(t, kind.minimal, k.name+": null")) == nil {
					t.Errorf("%s under %s is not required", k.name, k.table)
				}
			}
		})
	}
}

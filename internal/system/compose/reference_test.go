package compose

import (
	"flag"
	"maps"
	"slices"
	"strings"
	"testing"

	"whitewater/internal/base/reference"
)

var update = flag.Bool("update", false, "rewrite docs/reference/compose-keys.md")

func TestReference_ComposeKeys(t *testing.T) {
	below := map[string][]string{}
	for _, path := range honoured() {
		key := strings.TrimSuffix(strings.ReplaceAll(string(path), ".[]", ""), ".*")
		parent := ""
		if i := strings.LastIndex(key, "."); i >= 0 {
			parent, key = key[:i], key[i+1:]
		}
		below[parent] = append(below[parent], key)
	}
	supported := reference.Head("under", "keys")
	for _, parent := range slices.Sorted(maps.Keys(below)) {
		under := reference.Code(parent)
		if parent == "" {
			under = "the top level"
		}
		supported += reference.Row(under, reference.Code(slices.Sorted(slices.Values(below[parent]))...))
	}
	rejected := reference.Head("keys of a service", "what to do")
	for _, r := range refusedKeys() {
		rejected += reference.Row(reference.Code(r.keys...), reference.Sentence(r.remedy))
	}
	if err := reference.Page("../../../docs/reference/compose-keys.md", map[string]string{"supported": supported, "rejected": rejected}, *update); err != nil {
		t.Error(err)
	}
}

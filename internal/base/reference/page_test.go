package reference

import (
	"os"
	"path/filepath"
	"testing"
)

func TestPage_FailsUntilItIsRewritten(t *testing.T) {
	path := filepath.Join(t.TempDir(), "page.md")
	page := func(block string) string { return "before\n<!-- generated: a -->\n" + block + "<!-- end -->\nafter\n" }
	if err := os.WriteFile(path, []byte(page("old\n")), 0o644); err != nil {
		t.Fatal(err)
	}
	current := map[string]string{"a": Row("x|y")}
	for _, c := range []struct {
		what       string
		blocks     map[string]string
		update, ok bool
	}{
		{"a stale block", current, false, false},
		{"a block without a place", map[string]string{"a": "", "b": ""}, true, false},
		{"a place without a block", nil, true, false},
		{"an update", current, true, true},
		{"a current block", current, false, true},
	} {
		if err := Page(path, c.blocks, c.update); (err == nil) != c.ok {
			t.Errorf("%s: the error is %v", c.what, err)
		}
	}
	if got, err := os.ReadFile(path); err != nil || string(got) != page("| x\\|y |\n") {
		t.Errorf("the page is %q (%v)", got, err)
	}
}

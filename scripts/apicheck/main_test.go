package main

import (
	"go/types"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// module loads a module whose packages have one file each.
func module(t *testing.T, sources map[string]string) *types.Package {
	t.Helper()
	dir := t.TempDir()
	files := map[string]string{"go.mod": "module m\ngo 1.26\n"}
	for path, text := range sources {
		files[path+"/x.go"] = "package " + filepath.Base(path) + "\n" + text
	}
	for name, text := range files {
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	p, err := load(dir)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestIncompatible(t *testing.T) {
	const (
		declarations = "type T struct{ F int }\nfunc (*T) M() {}\ntype I interface{ Get() T }\ntype G[E any] struct{ V E }\nfunc (G[E]) One() (e E) { return }\n"
		aliases      = "import \"m/internal/c\"\ntype T = c.T\ntype I = c.I\ntype G[E any] = c.G[E]\n"
		user         = "import \"m/a\"\ntype S struct{ a.T }\nfunc Use(a.I, a.G[int]) []a.T { return nil }\n"
	)
	old := module(t, map[string]string{"a": declarations, "b": user, "internal/c": "func Gone() {}"})
	moved := func(from, to string) map[string]string {
		return map[string]string{"a": aliases, "b": user, "internal/c": strings.Replace(declarations, from, to, 1)}
	}
	for name, c := range map[string]struct {
		now  map[string]string
		want string // a part of the report; "": it is empty
	}{
		"moved":                        {moved("", ""), ""},
		"moved, field added":           {moved("F int", "F, H int"), ""},
		"moved, field removed":         {moved("F int", "H int"), "a.T.F: removed"},
		"moved, method removed":        {moved("M()", "N()"), ".M: removed"},
		"moved, generic field removed": {moved("V E", "W E"), "a.G.V: removed"},
		"moved, interface grown":       {moved("Get() T", "Get() T; Put()"), "Put: added"},
		"moved, interface shrunk":      {moved("Get() T", ""), "Get: removed"},
		"package removed":              {map[string]string{"a": declarations}, "b.Use: removed"},
		"result changed":               {map[string]string{"a": declarations, "b": strings.Replace(user, "[]a.T", "*a.T", 1)}, "b.Use: changed"},
	} {
		t.Run(name, func(t *testing.T) {
			got := strings.Join(incompatible(old, module(t, c.now)), "\n")
			if !strings.Contains(got, c.want) || c.want == "" && got != "" {
				t.Errorf("report %q, want %q", got, c.want)
			}
		})
	}
}

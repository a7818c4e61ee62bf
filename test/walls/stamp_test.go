package walls

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"
)

// TestWalls_StampHasItsVariable: the linker silently ignores -X for a variable that does not exist.
func TestWalls_StampHasItsVariable(t *testing.T) {
	flag := regexp.MustCompile(`-X 'whitewater/([\w/]+)\.(\w+)=`)
	for _, name := range []string{"Makefile", "Dockerfile"} {
		text, err := os.ReadFile(filepath.Join(root, name))
		if err != nil {
			t.Fatal(err)
		}
		match := flag.FindStringSubmatch(string(text))
		if match == nil {
			t.Errorf("%s stamps no version", name)
			continue
		}
		dir, variable := match[1], match[2]
		declares := func(s source) bool {
			return s.dir() == dir && bytes.Contains(s.text, []byte("\nvar "+variable+" string\n"))
		}
		if !slices.ContainsFunc(sources(t), declares) {
			t.Errorf("%s sets %s.%s, which does not exist", name, dir, variable)
		}
	}
}

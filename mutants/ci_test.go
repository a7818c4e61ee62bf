package mutants

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestCI_WatchesEveryEditedFile: CI runs make mutants only after a change to the folders that it lists.
func TestCI_WatchesEveryEditedFile(t *testing.T) {
	script, err := os.ReadFile(filepath.Join(root, ".ci/run"))
	if err != nil {
		t.Fatal(err)
	}
	line := regexp.MustCompile(`(?m)^if_changed mutants (.*)$`).FindSubmatch(script)
	if line == nil {
		t.Fatal(".ci/run has no line for make mutants")
	}
	folders := strings.Fields(string(line[1]))
	for _, m := range all(t) {
		for _, e := range m.Edits {
			if !slices.ContainsFunc(folders, func(folder string) bool { return strings.HasPrefix(e.File, folder+"/") }) {
				t.Errorf("%s edits %s: add its folder to the line of make mutants in .ci/run", m.Name, e.File)
			}
		}
	}
}

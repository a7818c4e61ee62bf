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
	script, err := os.ReadFile(filepath.Join(root, "test/schedule.txt"))
	if err != nil {
		t.Fatal(err)
	}
	line := regexp.MustCompile(`(?m)^change +\| make mutants +\| (.*)$`).FindSubmatch(script)
	if line == nil {
		t.Fatal("test/schedule.txt has no row for make mutants")
	}
	folders := strings.Fields(string(line[1]))
	for _, m := range all(t) {
		for _, e := range m.Edits {
			if !slices.ContainsFunc(folders, func(folder string) bool { return strings.HasPrefix(e.File, folder+"/") }) {
				t.Errorf("%s edits %s: add its folder to the row of make mutants in test/schedule.txt", m.Name, e.File)
			}
		}
	}
}

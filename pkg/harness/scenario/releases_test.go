package scenario_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"whitewater/pkg/harness/scenario"
	"whitewater/pkg/harness/system"
)

// Every scenario file that a release shipped loads, and can run with raftnode.
func TestParse_FilesOfReleases(t *testing.T) {
	text, err := os.ReadFile("../../../examples/raftnode.yaml")
	if err != nil {
		t.Fatal(err)
	}
	raftnode, err := system.Parse("raftnode.yaml", text)
	if err != nil {
		t.Fatal(err)
	}
	for release, files := range map[string]int{"1ab35f1": 38, "e5366d0a": 78} {
		archive, err := txtar.ParseFile(filepath.Join("testdata", "releases", release+".txtar"))
		if err != nil || len(archive.Files) != files {
			t.Fatalf("%s: %v, want %d files", release, err, files)
		}
		for _, f := range archive.Files {
			s, err := scenario.Parse(f.Name, f.Data)
			if err != nil {
				t.Errorf("%s: %v", release, err)
			} else if missing := s.Missing(raftnode); missing != nil {
				t.Errorf("%s: %s needs %v", release, f.Name, missing)
			}
		}
	}
}

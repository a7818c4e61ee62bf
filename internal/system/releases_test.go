package system

import (
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
)

// Every system file that a release shipped loads.
func TestParse_FilesOfReleases(t *testing.T) {
	archive, err := txtar.ParseFile("testdata/releases/e5366d0a.txtar")
	if err != nil || len(archive.Files) == 0 {
		t.Fatalf("no files: %v", err)
	}
	for _, f := range archive.Files {
		if _, err := Parse(f.Name, f.Data); err != nil {
			t.Error(err)
		}
	}
}

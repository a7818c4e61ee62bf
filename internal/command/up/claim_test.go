package up

import (
	"os"
	"path/filepath"
	"testing"
)

func TestClaim_HidesOnlyItsOwnFolderFromGit(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.Mkdir(DefaultDir, 0o755); err != nil {
		t.Fatal(err)
	}
	for dir, want := range map[string]bool{".": false, "new": true, DefaultDir: true} {
		if _, err := claim(dir); err != nil {
			t.Fatal(err)
		}
		if _, err := os.Stat(filepath.Join(dir, ".gitignore")); (err == nil) != want {
			t.Errorf("%s: .gitignore is wanted: %v, got %v", dir, want, err)
		}
	}
}

package runfolder

import (
	"os"
	"path/filepath"
)

// HideFromGit makes git ignore a folder that has only files of the harness.
func HideFromGit(dir string) error {
	return os.WriteFile(filepath.Join(dir, ".gitignore"), []byte("*\n"), 0o644)
}

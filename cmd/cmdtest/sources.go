package cmdtest

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"sync"
	"testing"
)

// Go returns a call of the go command. It calls [DependOnSources].
func Go(t testing.TB, args ...string) *exec.Cmd {
	t.Helper()
	DependOnSources(t)
	return exec.CommandContext(t.Context(), "go", args...)
}

// DependOnSources makes go test run the test again after a change to any file of the project. A test needs this if a program that it starts
// reads Go source.
func DependOnSources(t testing.TB) {
	t.Helper()
	if err := listSources(); err != nil {
		t.Fatal(err)
	}
}

// listSources lists every folder from which a program is built. The cache of go test knows only what the test's own process has opened.
// For a folder, it compares the size and the time of each file.
var listSources = sync.OnceValue(func() error {
	return fs.WalkDir(os.DirFS(root()), ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() && path != "." && isOutput(entry.Name()) {
			return fs.SkipDir
		}
		return nil
	})
})

// isOutput reports whether a folder of this name is made by a program.
func isOutput(name string) bool {
	switch name {
	case "bin", "dist", "runs", "node_modules":
		return true
	}
	return name[0] == '.' || filepath.Ext(name) == ".raft" || filepath.Ext(name) == ".data"
}

// root returns the folder of the project.
func root() string {
	_, file, _, _ := runtime.Caller(0)
	return filepath.Join(filepath.Dir(file), "../..")
}

package cmdtest

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
)

// Bin builds the programs if needed, and returns their folder, bin/. The tests of all packages share this folder, so that each program is
// linked only once. It calls [DependOnSources].
func Bin(t testing.TB) string {
	t.Helper()
	DependOnSources(t)
	bin, err := build()
	if err != nil {
		t.Fatal(err)
	}
	return bin
}

var build = sync.OnceValues(func() (string, error) {
	root := root()
	if os.Getenv("WHITEWATER_BUILT") != "" { // make test has just built them
		return filepath.Join(root, "bin"), nil
	}
	dir, err := os.Open(root)
	if err != nil {
		return "", err
	}
	defer dir.Close() // also unlocks it
	// The tests of other packages, which run at the same time, wait here.
	if err := syscall.Flock(int(dir.Fd()), syscall.LOCK_EX); err != nil {
		return "", fmt.Errorf("lock %s: %w", root, err)
	}
	if output, err := exec.Command("make", "-C", root, "build").CombinedOutput(); err != nil {
		return "", fmt.Errorf("make build: %w\n%s", err, output)
	}
	return filepath.Join(root, "bin"), nil
})

// UseBin adds the folder that Bin returns to the front of PATH.
func UseBin(t testing.TB) {
	t.Helper()
	prependPath(t, Bin(t))
}

// UsePython puts the real python3 first in PATH, and reports whether there is one. Version managers replace it by a script that takes
// long to start.
func UsePython(t *testing.T) bool {
	t.Helper()
	path, err := exec.Command("python3", "-c", "import sys; print(sys.executable)").Output()
	if err != nil {
		return false
	}
	prependPath(t, filepath.Dir(strings.TrimSpace(string(path))))
	return true
}

func prependPath(t testing.TB, dir string) {
	t.Helper()
	t.Setenv("PATH", dir+":"+os.Getenv("PATH"))
}

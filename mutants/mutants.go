package mutants

import (
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
)

//go:embed *.txt overlay/flag.txt
var texts embed.FS

// planted reports whether this build contains the bugs. The overlay sets it to true.
const planted = false

// chosen is the name of the active bug, a string. It is global because the changed source must find it from everywhere.
var chosen atomic.Value

// Is reports whether the named bug is active.
func Is(name string) bool { return chosen.Load() == name }

// ErrNotPlanted is returned when a bug is chosen in a build that contains none.
var ErrNotPlanted = errors.New("this build contains no bugs: build it with go run ./mutants/overlay")

// Choose makes the named bug the active one, for the whole process. An empty name turns the bug off.
func Choose(name string) error {
	switch {
	case name != "" && !planted:
		return ErrNotPlanted
	case name != "" && !slices.Contains(Names(), name):
		return fmt.Errorf("%q is not a planted bug: use one of %s", name, strings.Join(Names(), ", "))
	}
	chosen.Store(name)
	return nil
}

// Use runs the rest of a test with the named bug, or with none if the name is empty. It skips the test if this build
// contains no bugs.
func Use(t testing.TB, name string) {
	t.Helper()
	if !planted {
		t.Skip(ErrNotPlanted)
	}
	if err := Choose(name); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { chosen.Store("") })
}

// Names returns the names of all bugs, sorted.
func Names() []string {
	files, err := fs.Glob(texts, "*.txt")
	if err != nil {
		panic(err) // the pattern is valid
	}
	for i, file := range files {
		files[i] = strings.TrimSuffix(file, ".txt")
	}
	return files
}

package shell

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
)

// UsageError is a mistake in the command line, or in a file that it names.
type UsageError struct{ error }

func (e UsageError) Unwrap() error { return e.error }

// Usage returns a [UsageError] with the text that [fmt.Errorf] makes.
func Usage(format string, args ...any) error { return UsageError{fmt.Errorf(format, args...)} }

// Program is the name by which the user called this program. Messages that suggest a command use it.
func Program() string { return Quote(os.Args[0]) }

// Typed returns what a user types to call the program at path: its name if PATH leads to it, or else a path.
func Typed(path string) string {
	name := filepath.Base(path)
	if found, err := exec.LookPath(name); err == nil && SameFile(found, path) {
		return Quote(name)
	}
	if short := Shortened(path); short != name {
		return Quote(short)
	}
	return Quote("./" + name)
}

// Shortened makes path relative to the working directory. A path outside that directory is returned unchanged.
func Shortened(path string) string {
	here, err := os.Getwd()
	if err != nil {
		return path
	}
	if short, err := filepath.Rel(here, path); err == nil && filepath.IsLocal(short) {
		return short
	}
	return path
}

// SameFile reports whether two paths lead to one file or folder.
func SameFile(a, b string) bool {
	first, errA := os.Stat(a)
	second, errB := os.Stat(b)
	return errA == nil && errB == nil && os.SameFile(first, second)
}

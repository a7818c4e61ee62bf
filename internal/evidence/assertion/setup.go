package assertion

import (
	"bufio"
	"os"
	"path/filepath"
	"regexp"
	"slices"
)

// setupComplete matches the record with which a program says that tests and faults may begin. Its details may stand before its status.
var setupComplete = regexp.MustCompile(`"antithesis_setup"\s*:\s*\{[^\n]*\s*"status"\s*:\s*"complete"`)

// SetupIsComplete reports whether a program of a run has reported that the system is set up.
func SetupIsComplete(run string) bool {
	return slices.ContainsFunc(Files(run), func(f File) bool {
		file, err := os.Open(filepath.Join(run, f.Path))
		if err != nil {
			return false // the judge reports a file that cannot be read
		}
		defer file.Close()
		return setupComplete.MatchReader(bufio.NewReader(file))
	})
}

package report

import (
	"cmp"
	"fmt"

	"whitewater/internal/runfolder"
)

// Again returns the command that repeats a run.
//
// Deprecated: Use the field Again of the result.
func Again(r runfolder.Result) string {
	return cmp.Or(r.Again, fmt.Sprintf("harness run %s --seed %d", r.Name(), r.Seed))
}

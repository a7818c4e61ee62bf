package report

import (
	"cmp"
	"fmt"

	"whitewater/pkg/harness/scenario"
)

// Again returns the command that repeats a run.
//
// Deprecated: Use the field Again of [scenario.Result].
func Again(r scenario.Result) string {
	return cmp.Or(r.Again, fmt.Sprintf("harness run %s --seed %d", r.Name(), r.Seed))
}

package trial

import (
	"fmt"
	"slices"

	"whitewater/internal/runfolder"
)

// MissedFinalCheck names a final check that did not run in the last round; nil if all did. After a failed command, the judge does not say so.
func MissedFinalCheck(commands runfolder.Commands) error {
	last := 0
	for _, x := range commands.Executions {
		last = max(last, x.Round)
	}
	for _, c := range commands.Chosen {
		hasRun := slices.ContainsFunc(commands.Executions, func(x runfolder.Execution) bool { return x.Command == c && x.Round == last })
		if c.Kind.IsLast() && !hasRun {
			return fmt.Errorf("%s did not run, so it has not checked the end of the run", c)
		}
	}
	return nil
}

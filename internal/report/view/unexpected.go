package view

import (
	"strings"

	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

// unexpected returns the check that has failed a run beside its expected failure, or nil.
func (r *reader) unexpected() *Check {
	news, found := strings.CutPrefix(r.result.Summary, runfolder.MoreThanExpected)
	for i, f := range r.result.Findings {
		if found && f.Verdict == check.Fail && strings.HasPrefix(news, f.Check+": "+f.Summary) {
			return &r.run.Checks[i]
		}
	}
	return nil
}

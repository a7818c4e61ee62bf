package view

import (
	"slices"

	"whitewater/internal/check"
)

// Leading returns the index of the failed finding that a reader should see first, or -1. A wrong answer or a broken rule comes before
// the exit of a node, and an exit comes before the time-outs that may follow from it. Among equals, the earliest comes first.
func Leading(findings []check.Finding) int { return check.Rows().Leading(findings) }

// inWords reports whether the summary of a check reads as a whole sentence.
func (c Check) inWords() bool {
	return check.Rows().Row(c.Name).Source.InWords() || c.Name == "set" || c.Name == check.NameAvailability
}

// telling returns the failed check that the story is about; nil: none failed. For a planted bug, this is the check that caught it.
func (r *reader) telling() *Check {
	if caught := r.run.failed(r.run.CaughtBy); caught != nil {
		return caught
	}
	if i := Leading(r.result.Findings); i >= 0 {
		return &r.run.Checks[i]
	}
	return nil
}

// failed returns the check with a name if it has failed, or else nil.
func (r *Run) failed(name string) *Check {
	if i := slices.IndexFunc(r.Checks, func(c Check) bool { return c.Name == name && c.Verdict == check.Fail }); i >= 0 {
		return &r.Checks[i]
	}
	return nil
}

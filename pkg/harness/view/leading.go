package view

import (
	"cmp"
	"math"
	"slices"

	"whitewater/pkg/harness/check"
)

// tellingChecks orders the checks by how useful their failure is to a reader. Failures that clients notice come before broken rules of
// Raft.
var tellingChecks = []string{"durability", "linearizability", "exactly-once", "set", "logs", "unique-ids", "echo", "election-safety", "vote-once", "state-machine-safety", "assertions", "test-command", "metrics"}

// Leading returns the index of the failed finding that a reader should see first, or -1. A wrong answer or a broken rule comes before
// the exit of a node, and an exit comes before the time-outs that may follow from it. Among equals, the earliest comes first.
func Leading(findings []check.Finding) int {
	named := slices.ContainsFunc(findings, func(f check.Finding) bool {
		return f.Verdict == check.Fail && f.Anomaly() != "" && slices.Contains(tellingChecks, f.Check)
	})
	rank := func(f check.Finding) int {
		switch i := slices.Index(tellingChecks, f.Check); {
		case i >= 0 && named && f.Anomaly() == "": // a wrong answer of a known kind tells more
			return len(tellingChecks)
		case i >= 0:
			return i
		case f.Check == "node-exit":
			return len(tellingChecks) + 1
		case ownProperties[f.Check] != "":
			return len(tellingChecks) + 3
		case slices.Contains([]string{"commit-progress", "load", "responses"}, f.Check):
			return len(tellingChecks) + 2
		}
		return len(tellingChecks)
	}
	when := func(f check.Finding) int64 { return cmp.Or(f.When, math.MaxInt64) }
	best := -1
	for i, f := range findings {
		if f.Verdict == check.Fail && (best < 0 || cmp.Or(cmp.Compare(rank(f), rank(findings[best])), cmp.Compare(when(f), when(findings[best]))) < 0) {
			best = i
		}
	}
	return best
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

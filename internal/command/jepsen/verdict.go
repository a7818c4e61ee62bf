package jepsen

import (
	"fmt"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
)

// Limits of a finding.
const (
	maxFailures = 20  // that are described
	maxNamed    = 200 // operations
)

// verdict builds a finding. A failure outweighs an unknown, which outweighs a pass.
type verdict struct {
	check.Finding
	history *history
	keys    []string // by number
	scope   string   // begins each text
	named   []int    // indexes of the operations in the evidence

	anomalies, ruledOut []string // of transactions
}

func (v *verdict) pass(format string, args ...any) {
	if v.Verdict == "" {
		v.Verdict, v.Summary = check.Pass, v.scope+fmt.Sprintf(format, args...)
	}
}

// idle says that there is nothing to judge.
func (v *verdict) idle(format string, args ...any) {
	if v.Verdict == "" {
		v.Verdict, v.Summary = check.NotObserved, v.scope+"nothing to judge: "+fmt.Sprintf(format, args...)
	}
}

func (v *verdict) unknown(format string, args ...any) {
	if v.Verdict != check.Fail {
		v.Verdict, v.Summary = check.Unknown, v.scope+fmt.Sprintf(format, args...)
	}
}

// fail adds a failure with the operations that show it, by index.
func (v *verdict) fail(ops []int, format string, args ...any) {
	first := v.Verdict != check.Fail
	if v.Verdict, v.Count = check.Fail, v.Count+1; v.Count > maxFailures {
		return
	}
	text := fmt.Sprintf("%s%.600s", v.scope, fmt.Sprintf(format, args...))
	if first {
		v.Summary = text
	}
	v.Evidence = append(v.Evidence, text)
	for n, i := range ops {
		if len(v.named) == maxNamed {
			v.note("… and %s", plural.Count(len(ops)-n, "more operation"))
			break
		}
		v.named, v.Operations = append(v.named, i), append(v.Operations, i+1)
		v.note("%s", v.history.describe(i))
	}
}

// note adds a line to the last failure.
func (v *verdict) note(format string, args ...any) {
	v.Evidence = append(v.Evidence, fmt.Sprintf("  %.600s", fmt.Sprintf(format, args...)))
}

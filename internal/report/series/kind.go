package series

import (
	"cmp"
	"fmt"
	"slices"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

// Kind stands for the runs of a scenario that did not pass for the same reason.
type Kind struct {
	Verdict check.Verdict
	Cause   string // usually the name of a check
	Runs    int

	// These fields are from the first such run.
	Story  string
	Report string // "": there is none
	Again  string
	excuse string
}

// KindOf returns the kind of a run that did not pass. If several checks have failed, it goes by the one that the report tells of.
func KindOf(r runfolder.Result) Kind {
	k := Kind{Verdict: r.Verdict, Runs: 1, Story: cmp.Or(r.Story, r.Summary), Report: r.Report, Again: r.Again}
	switch i := deciding(r); {
	case r.Verdict == check.Fail && r.ExpectsFailure:
		k.Cause = "not caught as expected"
		k.Story = r.Summary
	case i < 0:
		k.Cause = "no check decided"
		k.Story = r.Summary
	default:
		k.Cause = r.Findings[i].Check
		k.excuse = r.Findings[i].Excuse
	}
	return k
}

// deciding returns the index of the finding that best explains the verdict of a run, or -1.
func deciding(r runfolder.Result) int {
	if r.Verdict == check.Fail {
		return check.Rows().Leading(r.Findings)
	}
	if i := slices.IndexFunc(r.Findings, runfolder.IsDoubt); i >= 0 {
		return i
	}
	return slices.IndexFunc(r.Findings, func(f check.Finding) bool { return f.Verdict == check.Unknown })
}

// String returns a text such as "3 runs failed: linearizability".
func (k Kind) String() string {
	verb := "failed"
	if k.Verdict != check.Fail {
		verb = plural.Agree(k.Runs, "is unknown", "are unknown")
	}
	return fmt.Sprintf("%s %s: %s", plural.Count(k.Runs, "run"), verb, k.Cause)
}

func (k Kind) isLike(other Kind) bool { return k.Verdict == other.Verdict && k.Cause == other.Cause }

func byImportance(a, b Kind) int {
	switch {
	case a.Verdict == b.Verdict:
		return cmp.Compare(b.Runs, a.Runs)
	case a.Verdict == check.Fail:
		return -1
	}
	return 1
}

// Example returns lines that say where the first such run is, and how to repeat it.
func (k Kind) Example() (lines []string) {
	if k.Report != "" {
		lines = append(lines, "report: "+k.Report)
	}
	return append(lines, "again:  "+k.Again)
}

func (k Kind) finding() check.Finding {
	summary := fmt.Sprintf("in %s, such as: %s", plural.Count(k.Runs, "run"), k.Story)
	return check.Finding{Check: k.Cause, Verdict: k.Verdict, Excuse: k.excuse, Summary: summary, Evidence: k.Example()}
}

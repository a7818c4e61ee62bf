package campaignfolder

import (
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

// setAside takes the failures that showed only under the instruments out of the verdict, and makes their runs unknown. It returns the
// others. A failure stays if a run without instruments has had it. A run stays failed if it has another finding.
func (s *Summary) setAside(runs []Run, failures []Failure) (others []Failure) {
	for _, f := range failures {
		has := func(r Run) bool { return r.Verdict == check.Fail && !r.Known && r.cause() == f.Cause }
		if f.Control.BlamesInstruments() && slices.ContainsFunc(runs, func(r Run) bool { return has(r) && !r.Instrumented }) {
			f.Control.Outcome = runfolder.Undecided
			f.Control.Summary = "without faults it fails only under the harness's instrumentation, but a run of the search may have failed without it"
		}
		if !f.Control.BlamesInstruments() {
			others = append(others, f)
			continue
		}
		g := Group{Cause: f.Cause, Summary: f.Summary, First: f.Run, At: f.At, Failure: &f, Control: f.Control}
		for i, r := range runs {
			if has(r) {
				runs[i], g.Runs = r.without(f), g.Runs+1
			}
		}
		s.Instrumented = append(s.Instrumented, g)
	}
	return others
}

// without returns the run as it counts if the instruments have caused a failure.
func (r Run) without(f Failure) Run {
	r.Findings = slices.DeleteFunc(r.findings(false), func(one Finding) bool { return one.Cause == f.Cause || f.Control.Explains(one.Subject) })
	if len(r.Findings) == 0 {
		r.Verdict, r.Check, r.Summary = check.Unknown, runfolder.Instruments, f.Cause
		r.Unknown = runfolder.InDoubt
	} else {
		r.Check, r.Cause, r.Summary = r.Findings[0].Check, r.Findings[0].Cause, r.Findings[0].Summary
	}
	return r
}

// replaces reports whether a merge prefers f to another shard's failure with the same cause. Control runs that leave a failure standing
// count more than those that blame the instruments, and these more than none.
func (f Failure) replaces(other Failure) bool {
	switch blames := f.Control.BlamesInstruments(); {
	case blames == other.Control.BlamesInstruments():
		return f.smallerThan(other)
	case blames:
		return other.Control == nil
	}
	return f.Control != nil
}

package listpage

import (
	"cmp"
	"slices"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/check"
	"whitewater/internal/report/brief"
	"whitewater/internal/runfolder"
)

// Results returns a result for each fault, as a test runner has one for each test.
func (l *List) Results(whole runfolder.Result) (all []runfolder.Result) {
	seconds := l.Seconds / float64(l.Checklist.Size())
	for _, e := range l.Checklist.Entries {
		if e.Standing == listed.NotApplicable {
			continue
		}
		c, r := l.cellOf(e), whole
		r.Scenario, r.Seconds = brief.Line(e.Name()), seconds
		r.Summary = brief.Line(cmp.Or(c.Text, c.Look.Sentence()+c.share()))
		r.Story = brief.Line(c.Happened()) + ": " + r.Summary
		if facts := c.Facts(); facts != "" && e.Standing == listed.Failed {
			r.Story += "\n" + facts
		}
		r.Report, r.Again = cmp.Or(c.Report, r.Report), cmp.Or(c.Again, r.Again)
		r.Verdict = check.Pass
		switch e.Standing {
		case listed.Failed:
			r.Verdict = check.Fail
			if slices.ContainsFunc(l.Instrumented, func(g campaignfolder.Group) bool { return g.Cause == e.Cause }) {
				r.Verdict = check.Unknown
				r.Findings = campaignfolder.InDoubt(runfolder.Instruments, r.Summary)
			}
		case listed.LeftOut:
			r.Verdict = check.Unknown
			if !slices.ContainsFunc(l.Failures, func(g campaignfolder.Group) bool { return g.Cause == e.Cause }) && l.Verdict == check.Pass { // it is known
				r.Verdict = check.Pass
			}
		case listed.Warned, listed.Known:
			r.Warnings = []runfolder.Warning{{Check: "checklist", Text: r.Story}}
		}
		if e.IsUnfinished() || e.Standing == listed.Unjudged {
			r.IsSkipped = l.Checklist.IsShort && !e.IsOwed()
			r.Verdict = check.Unknown
		}
		if r.IsSkipped {
			r.Verdict = check.Pass
		}
		all = append(all, r)
	}
	return all
}

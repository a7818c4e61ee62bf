package judge

import (
	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

// quotes has the texts in which the journal quotes a program that has ended. The judge searches these for a program's words. Our own
// wording must not decide anything, so only a scenario's `saying` is matched against a summary.
type quotes map[occasion]string

// occasion identifies the exit or the problem that a finding reports.
type occasion struct {
	check, node string
	when        int64
}

func quotesOf(course *runfolder.Course) quotes {
	all := quotes{}
	for _, e := range course.Exits {
		all[occasion{plan.FindExit, e.Node, e.Mono}] += "\n" + e.How
	}
	for _, p := range course.Problems {
		all[occasion{p.Where, "", p.When}] += "\n" + p.Text
	}
	return all
}

// of returns what the program of a finding has said. That may be more than Finding.Said, such as a line of its other output.
func (q quotes) of(f check.Finding) string {
	return f.Said + q[occasion{f.Check, f.Node, f.When}]
}

package judge

import (
	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
)

// quotes has the last words of the programs that have ended. The judge searches these, because our own wording must not decide anything.
// Only a scenario's `saying` is matched against a summary.
type quotes map[occasion]string

// occasion identifies the exit or the problem that a finding reports.
type occasion struct {
	check, node string
	when        int64
}

func quotesOf(course *runfolder.Course) quotes {
	all := quotes{}
	for _, e := range course.Exits {
		all[occasion{plan.FindExit, e.Node, e.Mono}] += "\n" + e.Said + "\n" + e.Then + "\n" + e.Stdout
	}
	for _, p := range course.Problems {
		all[occasion{p.Where, "", p.When}] += "\n" + p.Said + "\n" + p.Then + "\n" + p.Stdout
	}
	return all
}

// of returns what the program of a finding has said. That may be more than Finding.Said, such as a line of its other output.
func (q quotes) of(f check.Finding) string {
	return f.Said + q[occasion{f.Check, f.Node, f.When}]
}

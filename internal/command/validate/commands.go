package validate

import (
	"cmp"
	"fmt"
	"slices"

	"whitewater/internal/base/plural"
	"whitewater/internal/check"
	"whitewater/internal/evidence/crash"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

// testCommands returns a row for each test command of the run, and one if they are not enough for a verdict.
func (r *run) testCommands() (t Table) {
	if !r.sys.Has(system.TestCommands) {
		return nil
	}
	if problems := r.startProblems(); len(r.commands.Chosen) == 0 && len(problems) > 0 {
		return Table{{Name: "tests", Result: Fails, Seen: problems[0].What}}
	}
	for _, c := range r.commands.Chosen {
		t = append(t, r.testCommand(c))
	}
	if why := r.take(func(f check.Finding) bool { return f.Check == plan.FindCommand }); why != "" {
		t = append(t, Row{Name: "tests", Result: Unknown, Seen: why})
	}
	return t
}

func (r *run) testCommand(c runfolder.Command) Row {
	row, ends := Row{Name: c.String(), Result: Works}, map[runfolder.Outcome]int{}
	own := slices.DeleteFunc(slices.Clone(r.commands.Executions), func(x runfolder.Execution) bool { return x.Command != c })
	for _, x := range own {
		if ends[x.Outcome]++; x.Outcome == runfolder.NotStarted {
			return Row{Name: row.Name, Result: Fails, Seen: "it cannot be started: " + cmp.Or(x.Said, x.How), Advice: "install what it needs, or correct it"}
		}
	}
	doubted := c.Suite && slices.ContainsFunc(r.findings, func(f check.Finding) bool { return f.Place.Code == row.Name && f.Verdict == check.Unknown })
	switch bad := r.take(func(f check.Finding) bool { return f.Kind == check.KindCommand && f.Place.Code == row.Name }); {
	case bad != "" && ends[runfolder.Failed]+ends[runfolder.Hung] == 0, doubted:
		row.Result, row.Seen = Unknown, bad
	case bad != "":
		if row.Result, row.Seen = Fails, bad; ends[runfolder.Failed] > 0 && (c.Kind.Drives() || c.Kind == runfolder.Anytime) {
			row.Advice = "it runs during faults, so it must exit with 0 if a node merely does not answer"
		}
	case c.Suite && c.Kind.Drives() && len(own) > 0:
		row.Seen = fmt.Sprintf("%d of %s passed; it may fail during faults", ends[runfolder.Succeeded], plural.Count(len(own), "run"))
	case ends[runfolder.Succeeded] > 0:
		row.Seen = fmt.Sprintf("%d of %s succeeded", ends[runfolder.Succeeded], plural.Count(len(own), "start"))
		if ends[runfolder.Killed] > 0 {
			row.Seen += "; the others were killed at the end"
		}
		if at := slices.IndexFunc(own, func(x runfolder.Execution) bool { return x.Seen.HasFailed() }); at >= 0 {
			row.Seen += "; the first failure: " + crash.WithCause(own[at].Last, own[at].Said)
		}
	case len(own) > 0:
		row.Result, row.Seen = Untried, "it ran until it was killed at the end"
	default:
		row.Result, row.Seen = Untried, "it did not run, because another command or the run did not end well"
	}
	if row.Result == Works && c.Kind.Drives() && r.onlyRefused() {
		row.Result, row.Seen = Unknown, row.Seen+", but no request was served"
	}
	return row
}

// onlyRefused reports whether the judge doubts the commands, and all requests of the drivers were refused.
func (r *run) onlyRefused() bool {
	return len(r.commands.Load) > 0 && !slices.ContainsFunc(r.commands.Load, func(p runfolder.LoadPeriod) bool { return p.Heard() > 0 }) &&
		slices.ContainsFunc(r.findings, func(f check.Finding) bool { return f.Check == plan.FindCommand && f.Verdict == check.Unknown })
}

package judge

import (
	"slices"

	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

// doubtSuite makes a failure of the suite unknown if the suite itself may have caused it.
func (r *run) doubtSuite(x runfolder.Execution, f *check.Finding) {
	const ownData = "let its tests use new names each time, or remove their old data first"
	isCalm := func(x runfolder.Execution) bool {
		return !slices.ContainsFunc(r.course.Faults, func(f check.Fault) bool { return f.From < x.To })
	}
	var calm runfolder.Answers // tests may provoke errors on purpose
	var flaky, killed bool
	for _, e := range r.commands.Executions {
		if e.Suite && e.Kind == runfolder.First && e.Outcome == runfolder.Succeeded {
			calm = e.Answers
		} else if e.Suite && e.Kind.Drives() {
			flaky, killed = flaky || e.Outcome == runfolder.Tolerated && isCalm(e), killed || e.Outcome == runfolder.Killed
		}
	}
	doubt := ""
	switch {
	case flaky || isCalm(x):
		doubt = "the suite also fails without any fault: " + ownData
	case x.Kind == runfolder.First && (!r.plan.BestEffort || x.Answers.Refused == 0): // a hunt has seen it pass in its calm run
		doubt = "the suite may also fail after a start without faults: `harness validate` tries that"
	case x.Answers.Refused > calm.Refused:
		f.Evidence = append(f.Evidence, x.Answers.Refusal)
	case killed:
		doubt = "an earlier run of the suite hung and was killed, so it may have left data behind: give its requests a time limit"
	case x.Answers.Conflicts > calm.Conflicts:
		doubt = "it was told that something exists already, which a test may have left behind during a fault: " + ownData
	default:
		f.Evidence = append(f.Evidence, "if the suite only trips over data that it left behind during a fault, "+ownData)
	}
	if doubt != "" {
		f.Verdict, f.Summary = check.Unknown, f.Summary+"; but "+doubt
	}
}

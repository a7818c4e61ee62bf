package judge

import (
	"testing"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

// suiteRun has a fault in the first start, and one from second 10 to 15. Its suite has passed before that.
func suiteRun(t *testing.T, during, after runfolder.Execution) *judgment {
	r := completed(t, &plan.Plan{})
	r.system, r.course.Start = &system.System{Machines: true, Tests: system.Tests{Suite: "pytest"}}, 3
	r.course.Faults = []check.Fault{{From: 1, To: 2}, {From: 10e9, To: 15e9}}
	before := runfolder.Execution{Command: runfolder.SuiteCommand(runfolder.First), Outcome: runfolder.Succeeded, Answers: runfolder.Answers{Served: 3, Writes: 2, Conflicts: 1}}
	during.Command, after.Command, after.To = runfolder.SuiteCommand(runfolder.ParallelDriver), runfolder.SuiteCommand(runfolder.Eventually), 30e9
	r.commands.Chosen, r.commands.Executions = []runfolder.Command{during.Command, after.Command}, []runfolder.Execution{before, during, after}
	return r
}

func TestCommands_MustBeServed(t *testing.T) {
	type load = map[time.Duration]runfolder.Answers // by second
	yes, no := runfolder.Answers{Served: 1}, runfolder.Answers{Refused: 1, Refusal: "503"}
	for name, c := range map[string]struct {
		load     load
		unserved *runfolder.LoadPeriod
		want     check.Verdict
	}{
		"invisible":            {nil, nil, check.Pass},
		"only the fault shows": {load{12: no}, nil, check.Pass},
		"warms up":             {load{5: no, 8: yes, 12: no}, nil, check.Pass},
		"perhaps served":       {load{5: no, 8: {Unclear: 1}}, nil, check.Pass},
		"served too late":      {load{5: no, 20: yes}, nil, check.Unknown},
		"never served again":   {load{5: yes}, &runfolder.LoadPeriod{Answers: no}, check.Unknown},
	} {
		passed := runfolder.Execution{Outcome: runfolder.Succeeded, Answers: yes}
		r := suiteRun(t, passed, passed)
		r.commands.Unserved = c.unserved
		for at, a := range c.load {
			r.commands.Load = append(r.commands.Load, runfolder.LoadPeriod{From: int64(at * time.Second), To: int64(at * time.Second), Answers: a})
		}
		if got := r.tests.findings(nil)[0]; got.Verdict != c.want {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

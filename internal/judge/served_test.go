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
func suiteRun(t *testing.T, during, after runfolder.Execution) *run {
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
		if got := r.judgeCommands(nil)[0]; got.Verdict != c.want {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

func TestCommands_SuiteVerdicts(t *testing.T) {
	type x = runfolder.Execution
	failed := func(conflicts, refused int) x {
		return x{Outcome: runfolder.Failed, Answers: runfolder.Answers{Conflicts: conflicts, Refused: refused}}
	}
	hit, killed := x{Outcome: runfolder.Tolerated, To: 12e9}, x{Outcome: runfolder.Killed, To: 12e9}
	for name, c := range map[string]struct {
		during, after x
		want          check.Verdict
	}{
		"recovers":         {hit, x{Outcome: runfolder.Succeeded, Answers: runfolder.Answers{Served: 1}}, check.Pass},
		"calls nothing":    {hit, x{Outcome: runfolder.Succeeded}, check.Unknown},
		"damage":           {hit, failed(1, 0), check.Fail},
		"leftovers":        {hit, failed(2, 0), check.Unknown},
		"killed":           {killed, failed(0, 0), check.Unknown},
		"killed, and down": {killed, failed(0, 1), check.Fail},
		"flaky":            {x{Outcome: runfolder.Tolerated}, failed(0, 1), check.Unknown},
	} {
		r := suiteRun(t, c.during, c.after)
		if got := r.decide(r.judgeCommands(nil)); check.Worst(got) != c.want {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

func TestCommands_SuiteLeftovers(t *testing.T) {
	type a = runfolder.Answers
	const failed, passed = runfolder.Tolerated, runfolder.Succeeded
	for name, c := range map[string]struct {
		outcome       runfolder.Outcome
		during, after a
		want          check.Verdict
	}{
		"wrote nothing":      {failed, a{Refused: 1}, a{Writes: 1}, check.Fail},
		"wrote all":          {failed, a{Writes: 2}, a{}, check.Fail},
		"did not clean up":   {failed, a{Writes: 1}, a{Writes: 1}, check.Unknown},
		"lost a reply":       {failed, a{MaybeWrites: 1}, a{}, check.Unknown},
		"repeated a write":   {passed, a{Writes: 2, MaybeWrites: 1}, a{}, check.Unknown},
		"missed data before": {failed, a{Writes: 1, Missing: 1}, a{Writes: 1, Missing: 1}, check.Fail},
		"stays down":         {failed, a{Writes: 1}, a{Refused: 1}, check.Fail},
		"changed a password": {failed, a{Writes: 1}, a{Refused: 1, Denied: 1}, check.Unknown},
		"lost its user":      {failed, a{}, a{Refused: 1, Denied: 1, Refusal: "api got 401"}, check.Fail},
		"rate limit":         {failed, a{}, a{Refused: 1, Denied: 1, Refusal: "api got 429"}, check.Unknown},
	} {
		r := suiteRun(t, runfolder.Execution{Outcome: c.outcome, To: 12e9, Answers: c.during}, runfolder.Execution{Outcome: runfolder.Failed, Answers: c.after})
		if got := r.decide(r.judgeCommands(nil)); check.Worst(got) != c.want {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

func TestCommands_SuiteAfterAFaultInTheStart(t *testing.T) {
	for got, want := range map[runfolder.Answers]check.Verdict{{Refused: 1}: check.Fail, {Served: 1, Missing: 1}: check.Fail, {}: check.Unknown} {
		r := suiteRun(t, runfolder.Execution{}, runfolder.Execution{})
		r.plan.BestEffort = true
		r.commands.Executions = []runfolder.Execution{{Command: runfolder.SuiteCommand(runfolder.First), Outcome: runfolder.Failed, To: 5, Answers: got}}
		if f := r.decide(r.judgeCommands(nil)); check.Worst(f) != want {
			t.Errorf("%+v: %+v", got, f)
		}
	}
}

package judge

import (
	"slices"
	"strings"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

func TestCommands_Verdicts(t *testing.T) {
	const beforeFault, afterFault = 5, 20
	ran := func(kind runfolder.CommandKind, outcome runfolder.Outcome, to int64) runfolder.Execution {
		return runfolder.Execution{Command: runfolder.Command{Name: string(kind) + "x", Kind: kind}, To: to, Outcome: outcome, How: "exit status 1", Said: "2 lost"}
	}
	type all = []runfolder.Execution
	driver, final := ran(runfolder.ParallelDriver, runfolder.Succeeded, afterFault), ran(runfolder.Finally, runfolder.Succeeded, afterFault)
	killed, failed := ran(runfolder.ParallelDriver, runfolder.Killed, afterFault), ran(runfolder.ParallelDriver, runfolder.Failed, afterFault)
	for _, c := range []struct {
		name    string
		ran     all // one without an end has never started
		client  string
		held    string // the kind of an assertion that has held
		verdict check.Verdict
		summary string
	}{
		{"sound", all{driver, driver, final}, "", "", check.Pass, "parallel_driver_x 2, finally_x 1"},
		{"failed twice", all{failed, failed, final}, "", "", check.Fail, "2 lost (parallel_driver_x, exit status 1)"},
		{"killed", all{killed, ran(runfolder.Eventually, runfolder.Succeeded, afterFault), ran(runfolder.Finally, "", 0)}, "", "", check.Unknown, "finally_x did not run"},
		{"end unseen", all{killed, ran(runfolder.Anytime, runfolder.Succeeded, afterFault), ran(runfolder.Finally, "", 0)}, "", "", check.Unknown, "finally_x did not run"},
		{"hung", all{driver, ran(runfolder.Finally, runfolder.Hung, afterFault)}, "", "", check.Unknown, "finally_x hangs"},
		{"not started", all{ran(runfolder.SerialDriver, runfolder.NotStarted, afterFault), final}, "", "", check.Unknown, "serial_driver_x cannot be started"},
		{"no check", all{driver}, "", "", check.Unknown, "no check ran"},
		{"only a goal", all{driver}, "", "sometimes", check.Unknown, "no check ran"},
		{"an assertion checks", all{driver}, "", "always", check.Pass, ""},
		{"clients check", all{driver}, "redis", "", check.Pass, ""},
		{"check left out", all{driver, ran(runfolder.Finally, "", 0)}, "redis", "always", check.Unknown, "finally_x did not get to its end"},
		{"whole test", all{ran(runfolder.SingletonDriver, runfolder.Succeeded, afterFault)}, "", "", check.Pass, ""},
		{"too short a test", all{ran(runfolder.SingletonDriver, runfolder.Succeeded, beforeFault)}, "", "", check.Unknown, "ended before the first"},
		{"no load", all{ran(runfolder.SerialDriver, "", 0), final}, "", "", check.Unknown, "there was no load"},
	} {
		r := completed(t, &plan.Plan{})
		r.system, r.course.Faults = &system.System{Tests: system.Tests{Folder: "tests"}}, []check.Fault{{From: 10, To: 15}}
		r.system.Client.Driver, r.course.At = c.client, afterFault
		for _, x := range c.ran {
			if !slices.Contains(r.commands.Chosen, x.Command) {
				r.commands.Chosen = append(r.commands.Chosen, x.Command)
			}
			if x.To != 0 {
				r.commands.Executions = append(r.commands.Executions, x)
			}
		}
		var properties []runfolder.Property
		if c.held != "" {
			properties = append(properties, runfolder.Property{Kind: c.held, Outcome: runfolder.Held})
		}
		if got := r.decide(r.tests.findings(properties)); len(got) != 1 || got[0].Verdict != c.verdict || !strings.Contains(got[0].Summary, c.summary) {
			t.Errorf("%s: %+v", c.name, got)
		}
	}
}

func TestCommands_AFinalCheckThatDidNotRunConcernsOnlyTheLastRound(t *testing.T) {
	driver := runfolder.Command{Name: "parallel_driver_x", Kind: runfolder.ParallelDriver}
	final := runfolder.Command{Name: "finally_x", Kind: runfolder.Finally}
	r := completed(t, &plan.Plan{})
	r.system = &system.System{Tests: system.Tests{Folder: "tests"}}
	r.course.Faults = []check.Fault{{From: 10, To: 15}, {From: 30, To: 35}}
	r.commands.Chosen = []runfolder.Command{driver, final}
	r.commands.Executions = []runfolder.Execution{
		{Command: driver, To: 20, Outcome: runfolder.Succeeded},
		{Command: final, To: 25, Outcome: runfolder.Succeeded},
		{Command: driver, To: 40, Outcome: runfolder.Succeeded, Round: 1},
	}
	if got := r.tests.findings(nil)[0]; got.Verdict != check.Unknown || got.When != 30 {
		t.Errorf("want unknown at 30, got %+v", got)
	}
}

func TestCommands_ASuiteMustOutlastTheFaults(t *testing.T) {
	for end, want := range map[int64]check.Verdict{20: check.Unknown, 35: check.Unknown, 45: check.Pass} {
		r := completed(t, &plan.Plan{})
		r.system = &system.System{Tests: system.Tests{Folder: "tests"}}
		r.course.Faults = []check.Fault{{Kind: check.FaultPause, From: 10, To: 15}, {Kind: check.FaultPower, From: 30, To: 40}}
		suite := runfolder.Command{Name: "singleton_driver_x", Kind: runfolder.SingletonDriver}
		r.commands.Commands = runfolder.Commands{Chosen: []runfolder.Command{suite}, Executions: []runfolder.Execution{{Command: suite, To: end, Outcome: runfolder.Succeeded}}}
		if got := r.decide(r.tests.findings(nil))[0]; got.Verdict != want {
			t.Errorf("it ended at %d: %s, %s", end, got.Verdict, got.Summary)
		}
	}
}

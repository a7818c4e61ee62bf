package judge

import (
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/cluster"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/system"
)

func TestExits_ASupervisedServiceMayExitButNotCrash(t *testing.T) {
	for name, c := range map[string]struct {
		exit cluster.Exit
		want check.Verdict
	}{
		"an exit":          {cluster.Exit{Restarted: true}, check.Pass},
		"a panic":          {cluster.Exit{Restarted: true, Crashed: true, Said: "panic: nil map"}, check.Fail},
		"an ignored panic": {cluster.Exit{Restarted: true, Crashed: true, Said: "panic: no database"}, check.Pass},
		"no supervisor":    {cluster.Exit{Said: "no database"}, check.Fail},
	} {
		r := &exits{facts: &facts{system: &system.System{Output: system.Output{Ignore: []string{"no database"}}}}}
		c.exit.Node = "worker"
		r.course.Exits = []cluster.Exit{c.exit}
		if found := append(r.findings(), r.restarts()...); len(found) != 1 || found[0].Verdict != c.want {
			t.Errorf("%s: got %+v, want %s", name, found, c.want)
		}
	}
}

func TestExits_QuotesTheLastErrorOfARestartedService(t *testing.T) {
	r := &exits{facts: &facts{system: &system.System{}}}
	for _, how := range []string{"no database", "no database", "bad sequence"} {
		r.course.Exits = append(r.course.Exits, cluster.Exit{Node: "worker", Restarted: true, How: how})
	}
	got := r.restarts()[0].Evidence
	if len(got) != 2 || got[1] != "worker last exited with bad sequence" {
		t.Errorf("%q", got)
	}
}

func TestExits_ASupervisedExitHidesNoPanic(t *testing.T) {
	r := printing(t, map[int64]string{2: "panic: nil map"})
	r.course.Exits = []cluster.Exit{{Node: "n1", Mono: 2*sec + 1, Restarted: true}}
	if got := r.decide(r.output.alarms()); len(got) != 1 || got[0].Verdict != check.Fail {
		t.Errorf("%+v", got)
	}
}

// application returns a run in which the service n1 has printed a text at second 10.
func application(t *testing.T, text string) *judgment {
	t.Helper()
	r := printing(t, map[int64]string{10: text})
	r.system = &system.System{
		Nodes: 2, Output: system.Output{Fail: []string{"CORRUPT"}},
		Roles: system.Roles{{Name: "n1", Restart: system.RestartAlways}, {Name: "n2"}},
	}
	r.course.Start = sec
	return r
}

func TestExits_APanicMayPassOnAnError(t *testing.T) {
	for name, c := range map[string]struct {
		said      string
		code      int
		killed    string
		restarted bool
		want      check.Verdict
	}{
		"an error of a call": {"panic: EOF", 2, "n2", true, check.Allowed},
		"an assertion":       {"panic: off by 1", 2, "n2", true, check.Fail},
		"no policy":          {"panic: EOF", 2, "n2", false, check.Fail},
		"its own file":       {"panic: EOF", 2, "n1", true, check.Fail},
		"a signal later":     {"panic: EOF", 139, "n2", true, check.Fail},
		"a forbidden line":   {"panic: EOF in a CORRUPT page", 2, "n2", true, check.Fail},
	} {
		r := application(t, c.said+"\n\ngoroutine 1 [running]:")
		r.course.Faults = []check.Fault{{Kind: check.FaultKill, Nodes: []string{c.killed}, From: 5 * sec, To: 6 * sec}}
		r.course.Exits = []cluster.Exit{{Node: "n1", Mono: 10*sec + 1, Code: c.code, Said: c.said, Restarted: c.restarted, Crashed: c.restarted}}
		got := r.decide(append(r.exits.findings(), r.output.alarms()...))
		if fails := check.Worst(got) == check.Fail; fails != (c.want == check.Fail) || len(got) == 0 {
			t.Errorf("%s: got %+v, want %s", name, got, c.want)
		}
	}
}

func TestExits_AFaultOfItsOwnFilesBreaksNoCall(t *testing.T) {
	const said = "panic: unexpected EOF"
	for step, want := range map[string]check.Verdict{
		"{of: n1, space: 0}": check.Fail,
		"{of: n1, slow: 1s}": check.Allowed, // its calls may time out
		"{of: n2, space: 0}": check.Allowed,
	} {
		r := application(t, said+"\n\ngoroutine 1 [running]:")
		p, err := plan.Parse("x.yaml", []byte("{name: x, expect: {ok: {put: 1}}, timeline: [{name: bad, disk: "+step+"}]}"))
		if err != nil {
			t.Fatal(err)
		}
		r.plan = p
		node := p.Timeline[0].Action.(*fault.Disk).Of.String()
		r.course.Faults = []check.Fault{{Name: "bad", Kind: check.FaultDisk, Nodes: []string{node}, From: 2 * sec, To: 3 * sec}}
		r.course.Exits = []cluster.Exit{{Node: "n1", Mono: 10*sec + 1, How: "exit status 2", Said: said, Restarted: true, Crashed: true}}
		if got := r.decide(r.exits.findings()); len(got) != 1 || got[0].Verdict != want {
			t.Errorf("%s: got %+v, want %s", step, got, want)
		}
	}
}

func TestAlarms_AServiceMayPrintWhatLooksLikeAPanic(t *testing.T) {
	for text, want := range map[string]check.Verdict{
		"fatal error: no such bucket":                             check.Allowed,
		"panic: x\ngoroutine 1 [running]:\nruntime/debug.Stack()": check.Allowed,
		"panic: x\n\ngoroutine 1 [running]:\nmain.main()":         check.Fail,
		"panic: CORRUPT":     check.Fail,
		"WARNING: DATA RACE": check.Fail,
	} {
		r := application(t, text)
		if got := r.decide(r.output.alarms()); len(got) != 1 || got[0].Verdict != want {
			t.Errorf("%s: %+v", text, got)
		}
	}
}

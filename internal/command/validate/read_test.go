package validate

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"whitewater/examples"
	"whitewater/internal/check"
	"whitewater/internal/plan"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
	"whitewater/pkg/harness/load"
	"whitewater/scenarios"
)

func shipped(t *testing.T, file string) *system.System {
	t.Helper()
	text, err := examples.Files.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	sys, err := system.Parse(file, text)
	if err != nil {
		t.Fatal(err)
	}
	return sys
}

func TestPlan_FitsEveryShippedSystem(t *testing.T) {
	files, err := examples.Files.ReadDir(".")
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range files {
		sys := shipped(t, file.Name())
		p, err := Plan(sys, true)
		if err != nil {
			t.Fatalf("%s: %v", file.Name(), err)
		}
		if missing := p.Missing(sys); missing != nil {
			t.Errorf("%s lacks %q", file.Name(), missing)
		}
		for action := range sys.Actions {
			if !(&run{plan: p}).planned(actionStep(action)) {
				t.Errorf("%s: the action %s is not tried", file.Name(), action)
			}
		}
	}
}

const second = int64(time.Second)

// sound returns a run of etcd in which everything works. Each fault lasts a second, and the failover takes 2 s.
func sound(t *testing.T) *run {
	r := &run{sys: shipped(t, "etcd.yaml"), began: map[string]int64{stepElected: 30 * second, stepRestart: 40 * second}}
	var err error
	if r.plan, err = Plan(r.sys, true); err != nil {
		t.Fatal(err)
	}
	r.course.State = runfolder.State{Served: true, End: 50 * second, Ending: runfolder.Completed, Kinds: []load.Kind{load.Put}}
	effect := func() map[string]float64 { return map[string]float64{"hits": 5, "exits": 1, "leaders": 1} }
	r.course.Faults = []check.Fault{
		{Name: stepCut, From: 10 * second, To: 11 * second, Effect: effect()},
		{Name: stepPause, From: 20 * second, To: 21 * second, Effect: effect()},
		{Name: stepLeader, From: 30 * second, To: 39 * second, Effect: effect(), Nodes: []string{"n1"}},
		{Name: stepKill, From: 40 * second, To: 42 * second, Effect: effect()},
	}
	for i, term := range []uint64{2, 2, 2, 3} {
		nodes := []runfolder.Node{{ID: "n1", Leads: true, Term: term, Commit: uint64(i)}, {ID: "n2"}}
		r.states = append(r.states, runfolder.State{Start: 1, At: int64(i*i*i) * second, Nodes: nodes})
	}
	for at, outcome := range map[int64]load.Outcome{20: load.Unknown, 32: load.OK, 40: load.Refused} {
		r.put(at, outcome)
	}
	return r
}

func (r *run) put(at int64, outcome load.Outcome) {
	attempt := load.Attempt{Node: "n2", Call: at*second + 1, Return: at*second + 2, Outcome: outcome, Err: "no"}
	r.history = append(r.history, load.Operation{Kind: load.Put, Outcome: outcome, Attempts: []load.Attempt{attempt}})
}

func (r *run) eachNode(change func(state int, n *runfolder.Node)) {
	for i, s := range r.states {
		for j := range s.Nodes {
			change(i, &s.Nodes[j])
		}
	}
}

func TestRead_FindsEachMistakeAndOnlyThat(t *testing.T) {
	for _, c := range []struct {
		row, seen string
		spoil     func(*run)
	}{
		{"", "", func(*run) {}},
		{"status: leader", "n1, n2 say", func(r *run) { r.eachNode(func(i int, n *runfolder.Node) { n.Leads = n.Leads || i > 0 }) }},
		{"status: leader", "no node says", func(r *run) { r.eachNode(func(_ int, n *runfolder.Node) { n.Leads = false }) }},
		{"status: leader", "n2: status code 404", func(r *run) {
			r.eachNode(func(_ int, n *runfolder.Node) { n.Unread = map[string]string{"n2": "status code 404"}[n.ID] })
		}},
		{"status: term", "stayed 2", func(r *run) { r.eachNode(func(_ int, n *runfolder.Node) { n.Term = 2 }) }},
		{"status: commit", "stayed 1", func(r *run) { r.eachNode(func(_ int, n *runfolder.Node) { n.Commit = 1 }) }},
		{"partition", "hit no traffic", func(r *run) { r.course.Faults[0].Effect["hits"] = 0 }},
		{"pause", "1 request was answered", func(r *run) { r.put(20, load.OK) }},
		{"kill", "1 request was answered", func(r *run) { r.put(40, load.OK) }},
		{"restart", "a write is lost", func(r *run) {
			r.findings = []check.Finding{{Verdict: check.Fail, Summary: "a write is lost", When: second, Seen: 45 * second, Operations: []int{1}}}
		}},
		{"failover", "measured 8s, stated 3s", func(r *run) { r.history = nil; r.put(38, load.OK) }},
		{"client: cas", "cas at n1: status 405", func(r *run) {
			r.course.Kinds = append(r.course.Kinds, load.CAS)
			r.history = append(r.history, load.Operation{Kind: load.CAS, Attempts: []load.Attempt{{Node: "n1", Err: "status 405"}}})
		}},
		{"action hash", "status 404", func(r *run) {
			r.course.Problems = []runfolder.Problem{{Where: plan.FindTimeline, Place: check.Place{Step: "action-hash"}, What: "status 404"}}
		}},
	} {
		r := sound(t)
		c.spoil(r)
		table := slices.Concat(r.operations(), r.status(), Table{r.traffic(), r.pause(), r.kill(), r.restart(), r.failover()}, r.actions())
		if c.row == "" && table.Has(Unknown) {
			t.Errorf("a sound run has unknown rows: %+v", table)
		}
		failed := slices.DeleteFunc(table, func(row Row) bool { return row.Result != Fails })
		if len(failed) != min(1, len(c.row)) || c.row != "" && (failed[0].Name != c.row || !strings.Contains(failed[0].Seen, c.seen)) {
			t.Errorf("want only %q to fail with %q; failed: %+v", c.row, c.seen, failed)
		}
	}
}

func TestRead_DoesNotBlameAnIdleSystem(t *testing.T) {
	r := sound(t)
	r.sys = &system.System{Compose: true, Machines: true, Nodes: 2, Roles: system.Roles{{Name: "front"}, {Name: "back"}}, Peer: []string{"http"}}
	r.course.Faults[0].Effect["hits"] = 0
	for _, r.sys.Tests.Suite = range []string{"", "pytest"} {
		if row := r.traffic(); row.Result != Untried {
			t.Errorf("%+v", row)
		}
	}
}

func TestRead_BlamesTheSetupIfItFails(t *testing.T) {
	for problem, want := range map[string]string{check.KindSetup: "correct `setup`", "": "correct `command`"} {
		r := &run{sys: &system.System{}}
		r.course.Problems = []runfolder.Problem{{Where: plan.FindStart, About: problem}}
		for _, refused := range []error{nil, errors.New("refused")} {
			if row := r.nodes(refused); row.Result != Fails || !strings.HasPrefix(row.Advice, want) {
				t.Errorf("%s, %v: %+v, want the advice %q", problem, refused, row, want)
			}
		}
	}
}

func TestTable_NamesTheScenariosThatAKeyOpens(t *testing.T) {
	catalogue, err := plan.Catalogue(scenarios.Files)
	if err != nil {
		t.Fatal(err)
	}
	sys := shipped(t, "etcd.yaml")
	delete(sys.Actions, system.ActionTransfer)
	var text strings.Builder
	if err := (&run{sys: sys, plan: &plan.Plan{}}).actions().Write(&text, sys, catalogue); err != nil {
		t.Fatal(err)
	}
	if got := strings.Join(strings.Fields(text.String()), " "); !strings.Contains(got, "write `actions: transfer` that adds the scenarios: hand-over") {
		t.Errorf("the table is:\n%s", &text)
	}
}

func TestStatus_MayShowNoLeaderWhileNoWriteSucceeds(t *testing.T) {
	for outcome, want := range map[load.Outcome]Result{load.Unknown: Works, load.OK: Fails} {
		r := sound(t)
		for _, s := range r.states[1:] {
			s.Nodes[0].Leads = false
			r.history = append(r.history, load.Operation{Kind: load.Put, Outcome: outcome, Return: s.At})
		}
		if row := r.status()[0]; row.Result != want {
			t.Errorf("with writes that are %v: %+v, want %s", outcome, row, want)
		}
	}
}

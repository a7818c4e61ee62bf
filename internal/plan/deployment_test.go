package plan

import (
	"os"
	"slices"
	"strings"
	"testing"

	"whitewater/internal/plan/step"
	"whitewater/internal/system"
)

func primaryWithReplicas(t *testing.T) *system.System {
	t.Helper()
	sys, err := system.Parse("f", []byte(`
name: x
ports: [client]
peer: client
command: [x]
client: {driver: redis, url: "redis://${listen.client}"}
status: [{run: [x], leader: a, commit: b}]
roles: {primary: {nodes: 1}, replica: {nodes: rest}}
fixed_leader: primary
snapshots: [x]
processes: {pooler: {command: [x]}}
`))
	if err != nil {
		t.Fatal(err)
	}
	return sys
}

func TestCatalogue_SparesAFixedLeader(t *testing.T) {
	sys := primaryWithReplicas(t)
	for name, runs := range map[string]bool{
		"leader-kill": false, "one-way-partition": false, "restart-all": true, "isolate": true, "bridge": true, "hung-disk": true,
		"full-disk": true, "primary-outage": true, "one-process": true,
	} {
		text, err := os.ReadFile("../../scenarios/" + name + ".yaml")
		if err != nil {
			t.Fatal(err)
		}
		p, err := Parse(name, text)
		if err != nil {
			t.Fatal(err)
		}
		if missing := p.Missing(sys); (missing == nil) != runs {
			t.Errorf("%s: missing %v, but it must run: %v", name, missing, runs)
		}
		fitted := p.Fit(sys)
		if fitted.Expect.Elections != nil {
			t.Errorf("%s demands elections", name)
		}
		if !slices.Contains([]string{"isolate", "hung-disk", "full-disk"}, name) {
			continue
		}
		for i, st := range fitted.Timeline[1:] {
			if _, waits := st.Action.(*step.Await); waits && fitted.Timeline[i].Key() != "heal" {
				t.Errorf("%s: %s demands progress during a fault", name, st.Name)
			}
		}
	}
}

func TestMissing_NamesRolesAndProcesses(t *testing.T) {
	for text, want := range map[string]string{
		"{kill: 1 role replica, process: pooler}": "",
		"{kill: role arbiter}":                    "the role arbiter (roles: arbiter), which the file lacks; a step can name primary, replica, leader, leaders, follower, followers, minority, majority, all, any, rest",
		"{pause: all, process: sentinel}":         "the process sentinel (processes: sentinel)",
	} {
		p, err := Parse("f", []byte("name: x\nexpect: {ok: {get: 1}}\ntimeline: ["+text+"]"))
		if err != nil {
			t.Fatal(err)
		}
		if got := strings.Join(p.Missing(primaryWithReplicas(t)), ", "); got != want {
			t.Errorf("%s: missing %q, want %q", text, got, want)
		}
	}
	if _, err := Parse("f", []byte("name: x\ntimeline: [{power: all, process: main}]")); err == nil || !strings.Contains(err.Error(), "whole nodes") {
		t.Errorf("a power loss of one process: %v", err)
	}
}

func TestCatalogue_HitsALeaderThatShowsNothingElse(t *testing.T) {
	file, err := os.ReadFile("../../examples/redis-sentinel.yaml")
	if err != nil {
		t.Fatal(err)
	}
	sys, err := system.Parse("redis-sentinel", file)
	if err != nil {
		t.Fatal(err)
	}
	if sys.Has(system.Commit) || sys.Has(system.Term) || sys.Has(system.CheckQuorum) {
		t.Fatal("this test needs a system that shows only its leader")
	}
	for _, name := range []string{"leader-kill", "partition-leader", "one-way-partition"} {
		text, err := os.ReadFile("../../scenarios/" + name + ".yaml")
		if err != nil {
			t.Fatal(err)
		}
		p, err := Parse(name, text)
		if err != nil {
			t.Fatal(err)
		}
		if missing := p.Missing(sys); missing != nil {
			t.Errorf("%s: missing %v", name, missing)
		}
	}
}

package draw_test

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"testing"

	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/check/checktest"
	"whitewater/internal/hunt/draw"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/stage"
	"whitewater/internal/plan/step"
	"whitewater/internal/runfolder"
	"whitewater/internal/system"
)

const member = `command: [db], ports: [client], status: [{url: "http://${listen.client}", leader: leads, term: term, commit: commit}]`

func drawerOf(t *testing.T, nodes string) draw.Drawer {
	t.Helper()
	sys, err := system.Parse("db.yaml", []byte(`{name: db, machines: true, peer: client, survives: [damage], vary: {fast: {args: [-f], failover: 1s}},
  client: {driver: etcd, url: "http://${listen.client}"}, actions: {compact: [{send: POST /c}], transfer: [{send: POST /t}]}, `+nodes+"}"))
	if err != nil {
		t.Fatal(err)
	}
	return draw.Drawer{Repertoire: repertoire.Repertoire{System: sys}}
}

func TestPlan_IsTheSameForVotersAsCopiesAndAsServices(t *testing.T) {
	copies, firstNode := drawerOf(t, member), regexp.MustCompile(`\bn1\b`)
	for _, roles := range []string{"db: {count: 3, " + member + "}", "a: &m {" + member + "}, b: *m, c: *m, setup: {command: [x], once: true}"} {
		services := drawerOf(t, "roles: {"+roles+"}")
		for seed := range fewSeeds(30) {
			if got, want := string(drawn(t, services, seed)), firstNode.ReplaceAllString(string(drawn(t, copies, seed)), "all"); got != want {
				t.Fatalf("seed %d, as services:\n%s\nas copies:\n%s", seed, got, want)
			}
		}
	}
}

func TestPlan_AimsAtVotersAndAtTheServicesBesideThem(t *testing.T) {
	needManySeeds(t)
	d := drawerOf(t, "roles: {db: {count: 3, "+member+"}, api: {command: [api, db], data: false}}")
	left := []string{"load: trickle", `all not N\d+ not N\d+ not api`, "damage:", "kill: 1 api", `groups: \[db, N`, `from: N\d+, to: db`, "one_connection"}
	for seed := uint64(0); seed < 1000 && len(left) > 0; seed++ {
		text := drawn(t, d, seed)
		left = slices.DeleteFunc(left, func(pattern string) bool { return regexp.MustCompile(pattern).Match(text) })
	}
	if len(left) > 0 {
		t.Errorf("no plan has %q", left)
	}
}

func TestPlan_HasOnlyStepsThatServicesCanTake(t *testing.T) {
	d := drawerOf(t, "command: [x], roles: {db: {ports: [client]}, api: {depends_on: {db: healthy}}, queue: {}, seeder: {may_end: true}}")
	d.Without, _ = repertoire.Choose([]string{"kill", "failpoint"})
	k := repertoire.Known{Completed: []string{"seeder"}, Points: []stage.Point{{Point: runfolder.Point{Call: "sync", File: "wal"}, Services: []string{"db"}}}}
	for seed := range checktest.Seeds(60) {
		p, err := d.Plan(seed, k)
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		means, down := map[string]string{}, map[string]string{} // targets by the names of nodes, and faults by their targets
		for _, st := range p.Timeline {
			resolve := func(s fmt.Stringer) string {
				means[st.As] = cmp.Or(means[s.String()], s.String())
				return means[st.As]
			}
			wrong := false
			switch a := st.Action.(type) {
			case *step.Bind:
				resolve(a.Selector)
			case *step.Act:
				resolve(a.On)
			case *fault.Power:
				resolve(a.Selector)
			case *fault.Failpoint:
				wrong = resolve(a.Of) != "1 db"
			case *fault.Kill:
				target := resolve(a.Selector)
				wrong, down[target] = down[target] != "" || target == "1 seeder", st.Name
			case *fault.Heal:
				wrong = down["1 api"] == string(*a) && down["1 db"] != ""
				maps.DeleteFunc(down, func(_, name string) bool { return name == string(*a) })
			}
			if wrong {
				t.Fatalf("seed %d: %s cannot happen:\n%s", seed, st.Name, p.Source())
			}
		}
	}
}

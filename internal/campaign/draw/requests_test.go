package draw_test

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/campaign/draw"
	"whitewater/internal/network/request"
	"whitewater/internal/plan"
	"whitewater/internal/plan/fault"
	"whitewater/internal/plan/step"
	"whitewater/internal/system"
)

func orders(t *testing.T) *system.System {
	const file = "../../../examples/orders/orders.yaml"
	text, readErr := os.ReadFile(file)
	sys, err := system.Parse(file, text)
	if err := errors.Join(readErr, err); err != nil {
		t.Fatal(err)
	}
	return sys
}

func orderAims(d draw.Drawer) (aims []draw.Aim) {
	totals := []request.Total{
		{Kind: request.Kind{From: "clients", To: "api", Protocol: "http", Name: "POST /orders"}, Timeline: request.Served{Others: 9}},
		{Kind: request.Kind{From: "clients", To: "db", Protocol: "postgres", Name: "only in the last check"}},
		{Kind: request.Kind{From: "migrate", To: "db", Protocol: "postgres", Name: "CREATE TABLE orders"}, Start: request.Served{Others: 1}, Allows: []request.Action{request.Refuse}},
	}
	for i := range 10 {
		kind := request.Kind{From: "worker", To: "db", Protocol: "postgres", Name: fmt.Sprint("SELECT FROM t", i)}
		totals = append(totals, request.Total{Kind: kind, Timeline: request.Served{Empty: i % 2, Others: 1}, Allows: []request.Action{request.Refuse}})
	}
	resting := []request.Kind{{From: "worker", To: "db", Name: request.AnyName}, {From: "worker", To: "db", Name: "LISTEN jobs"}}
	for _, a := range d.Aims(request.Summary{Totals: totals, Resting: resting}, nil) {
		aims = append(aims, draw.Aim{Aim: a})
	}
	return aims
}

func TestPlan_TriesEachRequestWithEachAction(t *testing.T) {
	d := withFaults(t, "request", "kill", "pause", "forget")
	aims := orderAims(d)
	for seed := range uint64(20) {
		p, err := d.Plan(seed, draw.Known{Aims: aims})
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		plan.Walk(p.Timeline, func(st *plan.Step) {
			list, ok := st.Action.(*fault.Requests)
			for i, a := range aims {
				if ok && slices.ContainsFunc(list.Each, func(r fault.Request) bool { return r.Aim() == a.Aim }) {
					aims[i].Hit++
				}
			}
		})
	}
	if untried := slices.DeleteFunc(slices.Clone(aims), func(a draw.Aim) bool { return a.Hit > 0 }); len(untried) > 0 || len(aims) != 2+4+10*14+5*3+2*3 {
		t.Errorf("of %d aims, these were not tried: %v", len(aims), untried)
	}
}

func TestAims_RespectTheUser(t *testing.T) {
	d := draw.Drawer{System: orders(t), Without: []string{"pause"}}
	d.System.Roles[slices.Index(d.System.Roles.Names(), "db")].Spared = true
	aims := orderAims(d)
	unfair := func(a draw.Aim) bool {
		return a.Then.Is(request.PauseCaller, request.PauseCallee) || (a.To == "db" && a.Then.Is(request.KillCallee, request.Refuse))
	}
	if len(aims) == 0 || slices.ContainsFunc(aims, unfair) {
		t.Error(aims)
	}
	d.Without = []string{"request"}
	if len(orderAims(d)) > 0 {
		t.Error("--faults leaves out none")
	}
}

func TestAims_LeaveAHeartbeatItsTimeUnlessTheSystemPromisesLess(t *testing.T) {
	d := draw.Drawer{System: orders(t)}
	leavesDead := func(protocol, name string) bool {
		total := request.Total{Kind: request.Kind{From: "worker", To: "db", Protocol: protocol, Name: name}}
		total.Timeline.Others = 1
		aims := d.Aims(request.Summary{Totals: []request.Total{total}}, nil)
		return slices.ContainsFunc(aims, func(a request.Aim) bool { return a.Then == request.LeaveDead })
	}
	if !leavesDead("amqp", "basic.qos") {
		t.Error("a system with a time for recovery is spared")
	}
	d.System.Recovery, d.System.Failover, d.System.LongestTimeout = 0, 0, 0
	if leavesDead("amqp", "basic.qos") || !leavesDead("redis", "PING") {
		t.Error("without a promise, exactly the protocols with a heartbeat must be spared")
	}
}

// withFaults returns a drawer for a value of --faults.
func withFaults(t *testing.T, names ...string) draw.Drawer {
	without, err := draw.Choose(names)
	if err != nil {
		t.Fatal(err)
	}
	return draw.Drawer{System: orders(t), Without: without, Asked: draw.Asked(names)}
}

func TestAims_ForgetOnlyWithALongestTimeoutOrIfAsked(t *testing.T) {
	for _, c := range []struct {
		faults  []string
		longest time.Duration
		want    bool
	}{
		{nil, 0, false},
		{[]string{"request"}, 0, false},
		{nil, time.Minute, true},
		{[]string{"-forget"}, time.Minute, false},
		{[]string{"+forget"}, 0, true},
		{[]string{"request", "forget"}, 0, true},
	} {
		d := withFaults(t, c.faults...)
		d.System.LongestTimeout = yamlfile.Duration(c.longest)
		aims := orderAims(d)
		forgets := slices.ContainsFunc(aims, func(a draw.Aim) bool { return a.Then == request.Forget })
		loses := slices.ContainsFunc(aims, func(a draw.Aim) bool { return a.Then == request.Lose })
		if forgets != c.want || !loses {
			t.Errorf("%+v: forget is %v, and lose %v", c, forgets, loses)
		}
	}
}

func TestAims_ThrottleOnlyAtARateLimitOrIfAsked(t *testing.T) {
	total := func(to, name string, limited bool) request.Total {
		kind := request.Kind{From: "worker", To: to, Protocol: "http", Name: name}
		return request.Total{Kind: kind, Timeline: request.Served{Others: 1}, Allows: []request.Action{request.Throttle}, RateLimited: limited}
	}
	seen := request.Summary{Totals: []request.Total{total("api", "GET /a", false), total("api", "GET /b", true), total("db", "GET /c", false)}}
	for faults, want := range map[string]string{"request": "GET /a,GET /b", "+throttle": "GET /a,GET /b,GET /c", "-throttle": ""} {
		var names []string
		for _, a := range withFaults(t, faults).Aims(seen, nil) {
			if a.Then == request.Throttle {
				names = append(names, a.Name)
			}
		}
		if got := strings.Join(names, ","); got != want {
			t.Errorf("%s: got %q", faults, got)
		}
	}
}

func TestChoose_AddsAndLeavesOutEachAction(t *testing.T) {
	learned := orderAims(withFaults(t, "+forget")) // as by an earlier part of the same hunt
	for _, action := range request.Actions() {
		for _, sign := range []string{"", "-"} {
			d := withFaults(t, sign+string(action))
			for seed := range uint64(4) {
				p, err := d.Plan(seed, draw.Known{Aims: learned, Number: int(seed) + 1})
				if err != nil {
					t.Fatalf("%s%s, seed %d: %v", sign, action, seed, err)
				}
				if got := actionsOf(p); slices.ContainsFunc(got, func(a request.Action) bool { return (a == action) != (sign == "") }) {
					t.Errorf("%s%s, seed %d: the plan has %v", sign, action, seed, got)
				}
			}
		}
	}
	if _, err := draw.Choose([]string{"nothing"}); err == nil || !strings.Contains(draw.Choices(), "forget") {
		t.Errorf("the error is %v, and the choices must have the actions", err)
	}
}

func actionsOf(p *plan.Plan) (all []request.Action) {
	plan.Walk(p.Timeline, func(st *plan.Step) {
		switch f := st.Action.(type) {
		case *fault.Request:
			all = append(all, f.Then)
		case *fault.Requests:
			for _, r := range f.Each {
				all = append(all, r.Then)
			}
		}
	})
	return all
}

// stepsDrawn returns the steps of many plans, as lists of keys and of the actions at requests.
func stepsDrawn(t *testing.T, d draw.Drawer, aims []draw.Aim) (all []string) {
	for seed := range uint64(60) {
		p, err := d.Plan(seed, draw.Known{Aims: aims, Number: int(seed)})
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		var words []string
		plan.Walk(p.Timeline, func(st *plan.Step) {
			switch a := st.Action.(type) {
			case *fault.Request:
				words = append(words, string(a.Then))
			case *step.Load:
				words = append(words, string(*a))
			default:
				words = append(words, st.Key())
			}
		})
		all = append(all, strings.Join(words, " "))
	}
	return all
}

func TestPlan_HasOutagesAtRestAndLongPausesAtWrites(t *testing.T) {
	d := draw.Drawer{System: orders(t)}
	d.System.LongestTimeout = yamlfile.Duration(time.Minute)
	d.System.Tests.Parallel = 0
	aims := orderAims(d)
	for i := range aims {
		aims[i].Writes = true
	}
	drawn := stepsDrawn(t, d, aims)
	for _, steps := range []string{"toxic flood heal drain", "drain kill heal resume", "pause-caller skip heal"} {
		if !slices.ContainsFunc(drawn, func(plan string) bool { return strings.Contains(plan, steps) }) {
			t.Errorf("no plan has: %s", steps)
		}
	}
}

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
	"whitewater/internal/hunt/draw"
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
	without, _ := draw.Choose([]string{"request", "kill", "pause"})
	d := draw.Drawer{System: orders(t), Without: without}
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
		return a.Then.Is(request.PauseCaller, request.PauseCallee) || a.To == "db" && a.Then.Is(request.KillCallee, request.Refuse)
	}
	if len(aims) == 0 || slices.ContainsFunc(aims, unfair) {
		t.Error(aims)
	}
	if d.Without = []string{"request"}; len(orderAims(d)) > 0 {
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

func TestAims_ForgetOnlyWhereTheSystemPromisesToNotice(t *testing.T) {
	forgets := func(d draw.Drawer) bool {
		return slices.ContainsFunc(orderAims(d), func(a draw.Aim) bool { return a.Then == request.Forget })
	}
	d := draw.Drawer{System: orders(t)}
	if !forgets(d) {
		t.Error("a system with a time for recovery is spared")
	}
	if d.Without, _ = draw.Choose([]string{"-forget"}); forgets(d) || len(orderAims(d)) == 0 {
		t.Errorf("--faults=-forget leaves out %v", d.Without)
	}
	d.Without = nil
	if d.System.Recovery, d.System.Failover, d.System.LongestTimeout = 0, 0, 0; forgets(d) {
		t.Error("a system without a promise is hit")
	}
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

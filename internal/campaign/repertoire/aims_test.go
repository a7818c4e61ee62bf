package repertoire_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"whitewater/internal/base/yamlfile"
	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/campaign/repertoire/repertoiretest"
	"whitewater/internal/network/request"
	"whitewater/internal/system"
)

func TestAims_LeaveOutWhatIsUnfair(t *testing.T) {
	first := func(a repertoire.Aim) bool { return a.FirstStart }
	killsDB := func(a repertoire.Aim) bool { return a.To == "db" && a.Then == request.KillCallee }
	for name, c := range map[string]struct {
		service string
		change  func(*system.Role)
		unfair  func(repertoire.Aim) bool
	}{
		"a spared start":  {"migrate", func(r *system.Role) { r.Spared = true }, first},
		"an init command": {"migrate", func(r *system.Role) { r.Init = []system.Init{{}} }, first},
		"a called job":    {"db", func(r *system.Role) { r.Once = true }, killsDB},
		"a shared stack":  {"api", func(r *system.Role) { r.Networks = []system.Attachment{{Service: "db"}} }, killsDB},
	} {
		d := repertoire.Repertoire{System: repertoiretest.Orders(t)}
		before := slices.ContainsFunc(repertoiretest.OrderAims(d), c.unfair)
		c.change(&d.System.Roles[slices.Index(d.System.Roles.Names(), c.service)])
		if after := slices.ContainsFunc(repertoiretest.OrderAims(d), c.unfair); !before || after {
			t.Errorf("%s: an aim without it: %v; with it: %v", name, before, after)
		}
	}
}

func TestAims_KeepAMajorityThatIsNeeded(t *testing.T) {
	d := repertoire.Repertoire{System: repertoiretest.Orders(t)}
	d.System.NeedsMajority = true
	if aims := repertoiretest.OrderAims(d); len(aims) != 1 || aims[0].From != "clients" {
		t.Error(aims)
	}
}

func TestAims_RespectTheUser(t *testing.T) {
	d := repertoire.Repertoire{System: repertoiretest.Orders(t), Without: []string{"pause"}}
	d.System.Roles[slices.Index(d.System.Roles.Names(), "db")].Spared = true
	aims := repertoiretest.OrderAims(d)
	unfair := func(a repertoire.Aim) bool {
		return a.Then.Is(request.PauseCaller, request.PauseCallee) || (a.To == "db" && a.Then.Is(request.KillCallee, request.Refuse))
	}
	if len(aims) == 0 || slices.ContainsFunc(aims, unfair) {
		t.Error(aims)
	}
	d.Without = []string{"request"}
	if len(repertoiretest.OrderAims(d)) > 0 {
		t.Error("--faults leaves out none")
	}
}

func TestAims_LeaveAHeartbeatItsTimeUnlessTheSystemPromisesLess(t *testing.T) {
	d := repertoire.Repertoire{System: repertoiretest.Orders(t)}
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
		d := repertoiretest.WithFaults(t, c.faults...)
		d.System.LongestTimeout = yamlfile.Duration(c.longest)
		aims := repertoiretest.OrderAims(d)
		forgets := slices.ContainsFunc(aims, func(a repertoire.Aim) bool { return a.Then == request.Forget })
		loses := slices.ContainsFunc(aims, func(a repertoire.Aim) bool { return a.Then == request.Lose })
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
		for _, a := range repertoiretest.WithFaults(t, faults).Aims(seen, nil) {
			if a.Then == request.Throttle {
				names = append(names, a.Name)
			}
		}
		if got := strings.Join(names, ","); got != want {
			t.Errorf("%s: got %q", faults, got)
		}
	}
}

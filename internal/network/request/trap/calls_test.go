package trap

import (
	"testing"
	"time"

	"whitewater/internal/network/request"
	"whitewater/pkg/harness/record"
)

func within(call int64, name string) request.Moment {
	m := moment("a", "SET", false)
	m.Call = call
	m.CallName = name
	return m
}

func TestTrap_HitsOnlyWithinItsCall(t *testing.T) {
	job, unclear := within(request.NoCall, ""), within(request.SeveralCalls, "")
	for _, c := range []struct {
		call string
		m    request.Moment
		want bool
	}{
		{"", job, true},
		{"", within(1, "GET /a"), true},
		{"GET /a", within(1, "GET /a"), true},
		{"GET /a", within(1, "GET /b"), false},
		{"*", job, false},
		{"*", unclear, false},
		{"GET /users/{}", within(1, "GET /users/alice"), true},
		{"GET /users/{}", within(1, "GET /users/me"), false},
		{Background, job, true},
		{Background, unclear, false},
		{Background, within(1, "GET /a"), false},
	} {
		var trap Trap
		trap.Offer(moment(record.Clients, "GET /users/{}", false))
		trap.Offer(moment(record.Clients, "GET /users/me", false))
		armAll(&trap, Rule{Call: c.call, Then: request.Lose})
		if got := trap.Offer(c.m) != nil; got != c.want {
			t.Errorf("%q within %d %q: got %v", c.call, c.m.Call, c.m.CallName, got)
		}
	}
}

func TestTrap_CountsWithinItsCallAndOnlyASeriesHitsTheNext(t *testing.T) {
	for times, want := range map[int]string{0: "..xx..", 9: "..xx.x"} {
		var trap Trap
		armAll(&trap, Rule{Call: "a", Nth: 2, Then: request.Lose, For: time.Hour, Times: times})
		got := ""
		for _, m := range []request.Moment{within(1, "b"), within(2, "a"), within(3, "a"), within(3, "a"), within(4, "b"), within(5, "a")} {
			if k := trap.Offer(m); k == nil {
				got += "."
			} else if k.Hit().Call == 3 {
				got += "x"
			}
		}
		if got != want {
			t.Errorf("%d times: got %s, want %s", times, got, want)
		}
	}
}

func TestTrap_StallsOnlyBackgroundWork(t *testing.T) {
	other := within(1, "GET /a")
	other.Name = "GET"
	for name, c := range map[string]struct {
		m    request.Moment
		want bool
	}{
		"a job":                 {moment("b", "GET", false), true},
		"a retry within a call": {within(1, "GET /a"), true},
		"the work of a call":    {other, false},
		"a reply":               {moment("b", "GET", true), false},
		"a client":              {moment(record.Clients, "GET", false), false},
	} {
		var trap Trap
		job := moment("a", "SET", false)
		end := trap.Stall(trap.Arm([]Rule{{From: []string{"a"}, To: []string{job.To}, Name: "SET", Then: request.Hold}}), true)
		if trap.Offer(moment("b", "GET", false)) != nil || trap.Offer(job) == nil {
			t.Fatal("the stall must begin with the strike")
		}
		k := trap.Offer(c.m)
		isHeld := func() bool { return k != nil && k.Then == request.Hold && k.Ended() == 0 }
		if isHeld() != c.want {
			t.Errorf("%s: want %v", name, c.want)
		}
		end()
		if isHeld() || trap.Offer(c.m) != nil {
			t.Errorf("%s is held after the end", name)
		}
	}
}

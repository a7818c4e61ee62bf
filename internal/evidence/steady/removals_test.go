package steady

import "testing"

func TestTracker_ACheckRemovesOnlyThroughServersThatItReaches(t *testing.T) {
	for name, c := range map[string]struct {
		check  Request
		inside string
		want   int
	}{
		"it reads the database":   {Request{From: "clients", To: "db"}, "", 0},
		"it removes by itself":    {Request{From: "clients", To: "db", Removes: true}, "", 1},
		"it calls the server":     {Request{From: "clients", To: "app"}, "", 2},
		"the server refuses it":   {Request{From: "clients", To: "app", Answer: Refused}, "", 2},
		"it calls a proxy":        {Request{From: "clients", To: "proxy"}, "", 2},
		"it runs inside a server": {Request{From: "app", To: "db"}, "app", 2},
	} {
		tracker := NewTracker(map[string]Role{"proxy": {Service: "proxy"}, "app": {Service: "app"}, "db": {Service: "db"}}, nil)
		removal := Request{From: "app", To: "db", Name: "LREM", Removes: true}
		tracker.BeginLoad(1, false)
		tracker.Note(Request{From: "proxy", To: "app"})
		tracker.Note(Request{From: "clients", To: "proxy"})
		tracker.BeginChecks()
		tracker.Note(removal)
		tracker.EndLoad(10)
		tracker.Note(Request{From: "clients", To: "proxy", Took: 2, Ended: 11})
		tracker.Note(removal)
		tracker.BeginSkip()
		tracker.Note(removal)
		c.check.Ended = 12
		tracker.Note(c.check)
		if _, got := tracker.Work(c.inside); got != c.want {
			t.Errorf("%s: %d removals, want %d", name, got, c.want)
		}
	}
}

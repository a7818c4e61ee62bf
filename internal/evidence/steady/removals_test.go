package steady

import (
	"strings"
	"testing"
)

func TestTracker_ACheckThatOnlyReadsAStoreRemovesNothing(t *testing.T) {
	read := Request{To: "db"}
	for name, c := range map[string]struct {
		check  []Request
		called string
		want   int
	}{
		"it reads the database":      {[]Request{read}, "db", 0},
		"it removes by itself":       {[]Request{read, {To: "db", Removes: true}}, "db", 2},
		"it calls the server":        {[]Request{read, {To: "app"}}, "app db", 1},
		"it sends a datagram":        {[]Request{read}, "app db", 1},
		"it publishes to the server": {[]Request{read, {To: "db", Writes: true}}, "db", 1},
		"it uses TLS":                {[]Request{{To: "db", Opaque: true}}, "db", 1},
		"its request has not ended":  {nil, "db", 1},
		"it runs inside a service":   {nil, "", 1},
	} {
		tracker := NewTracker(map[string]Role{"app": {Service: "app"}, "db": {Service: "db"}}, nil)
		removal := Request{From: "app", To: "db", Name: "LREM", Removes: true, Ended: 5}
		tracker.BeginLoad(1, Drivers, false)
		tracker.BeginChecks()
		tracker.Note(Request{From: "clients", To: "app", Ended: 2})
		tracker.Note(removal)
		tracker.BeginTry(10)
		tracker.Note(Request{From: "clients", To: "app", Writes: true, Took: 2, Ended: 11})
		tracker.Note(removal)
		tracker.BeginSkip()
		for _, r := range c.check {
			r.From = "clients"
			r.Ended = 12
			tracker.Note(r)
		}
		if _, got := tracker.Work(strings.Fields(c.called)); got != c.want {
			t.Errorf("%s: %d removals, want %d", name, got, c.want)
		}
	}
}

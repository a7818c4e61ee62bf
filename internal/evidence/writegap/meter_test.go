package writegap

import (
	"testing"
	"time"

	"whitewater/pkg/harness/load"
)

func TestMeter_CountsOnlyWhileAWriteIsUnderWay(t *testing.T) {
	const end = 1000
	put := func(call, ended int64, outcome load.Outcome) load.Operation {
		op := load.Operation{Kind: load.Put, Call: call, Return: ended, Outcome: outcome, Attempts: []load.Attempt{{Call: call, Return: ended}}}
		if outcome == load.Unknown {
			op.Return = load.Forever
		}
		return op
	}
	get := load.Operation{Kind: load.Get, Call: 20, Return: 500, Outcome: load.OK}
	setup := put(0, 400, load.OK)
	setup.Setup = true
	for name, c := range map[string]struct {
		history []load.Operation
		want    time.Duration
	}{
		"only reads":                        {[]load.Operation{get}, 0},
		"the setup":                         {[]load.Operation{setup, put(410, 415, load.OK)}, 5},
		"a pause between two successes":     {[]load.Operation{put(100, 105, load.OK), put(900, 903, load.OK)}, 5},
		"a pause after a failure":           {[]load.Operation{put(100, 150, load.Failed), put(900, 903, load.OK)}, 53},
		"one client hangs, another writes":  {[]load.Operation{put(0, 30, load.Unknown), put(5, 10, load.OK), put(12, 22, load.OK)}, 12},
		"clients give up and try again":     {[]load.Operation{put(300, 610, load.OK), put(10, 310, load.Unknown), put(5, 20, load.OK)}, 590},
		"a read succeeds during the outage": {[]load.Operation{put(10, 700, load.OK), get}, 690},
		"the only client hangs in a read":   {[]load.Operation{put(10, 15, load.OK), get, put(500, 505, load.OK)}, 480},
		"no write succeeds":                 {[]load.Operation{put(10, 200, load.Failed), put(200, 400, load.Unknown)}, 390},
		"a write outlasts the load":         {[]load.Operation{{Kind: load.Put, Call: 900, Return: load.Forever, Outcome: load.Unknown}}, 100},
	} {
		var m Meter
		for _, op := range c.history {
			m.Add(op)
		}
		if got := m.Longest(end); got != c.want {
			t.Errorf("%s: %d ns, want %d", name, got, c.want)
		}
	}
}

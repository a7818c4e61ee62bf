package draw

import (
	"errors"
	"testing"
	"time"

	"whitewater/internal/campaign/repertoire"
	"whitewater/internal/plan"
	"whitewater/internal/plan/step"
	"whitewater/internal/system"
)

func TestPlans_OutlastTheLongestTimeout(t *testing.T) {
	const services = "roles: {db: {command: [db], ports: [client]}, worker: {command: [worker], count: 2}}"
	const copies = "command: [db]\nnodes: 3\nports: [client, peer]\npeer: peer\nmachines: true"
	seeds := 90
	if testing.Short() {
		seeds = 9
	}
	for _, c := range []struct {
		file  string
		why   error
		skips bool
	}{
		{services + "\nlongest_timeout: 1h\nfailover: 5m", nil, true},
		{copies + "\nlongest_timeout: 1h", nil, true},
		{services + "\nlongest_timeout: 1h", errors.ErrUnsupported, false},
		{services, nil, false},
	} {
		sys, err := system.Parse("s.yaml", []byte("name: s\nclient: {driver: redis, url: 'redis://${listen.client}'}\n"+c.file))
		if err != nil {
			t.Fatal(err)
		}
		var short, long bool
		for seed := range seeds {
			p, err := Drawer{Repertoire: repertoire.Repertoire{System: sys, NoSkips: c.why}}.Plan(uint64(seed), repertoire.Known{Number: seed})
			if err != nil {
				t.Fatalf("seed %d: %v", seed, err)
			}
			plan.Walk(p.Timeline, func(st *plan.Step) {
				if k, ok := st.Action.(*step.Skip); ok {
					short, long = short || k.For.Or(0) < time.Minute, long || k.For.Or(0) > time.Hour
				}
				if st.After.Or(0) > time.Minute {
					t.Errorf("seed %d truly waits for %v", seed, st.After.Or(0))
				}
			})
		}
		if short != c.skips || long != c.skips {
			t.Errorf("short skips: %v, long ones: %v, for\n%s", short, long, c.file)
		}
	}
}

package cluster

import (
	"testing"
	"time"

	"whitewater/internal/network/request/trap"
)

func TestFirstRequests_GiveOnlyTheirCallerTimeForASecondStart(t *testing.T) {
	f := &FirstRequests{Rules: []trap.Rule{{From: []string{"api"}, To: []string{"db"}}}}
	caller := f.extend("api", time.Second)
	callee := f.extend("db", time.Second)
	f.over.Store(true)
	later := f.extend("api", time.Second)
	if caller != 2*time.Second || callee != time.Second || later != time.Second {
		t.Errorf("the caller gets %v, the callee %v, and a later start %v", caller, callee, later)
	}
}

func TestLife_ASlowLoopCountsOnlyLongAfterAFault(t *testing.T) {
	const now = int64(24 * time.Hour)
	unstruck := &starter{opts: &Options{FirstRequests: &FirstRequests{}, endsSlowLoops: true}}
	for name, c := range map[string]struct {
		slowFrom int64
		lived    time.Duration
		want     bool
	}{
		"a slow loop":                  {0, time.Minute, true},
		"a lock may just have expired": {now - int64(90*time.Second), time.Minute, false},
		"it gets further now":          {0, time.Hour, false},
		"without a fault":              {unstruck.endOfSlowLoops(), time.Minute, false},
	} {
		l := &life{restarts: loopsAtLength, began: time.Now().Add(-c.lived), beganAt: now - int64(c.lived), lastedBefore: time.Minute}
		if got := l.isLooping(c.slowFrom); got != c.want {
			t.Errorf("%s: %v", name, got)
		}
	}
}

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

func TestStarter_GivesUpASlowLoopOnlyAfterAFaultInTheFirstStart(t *testing.T) {
	disturbed := Options{FirstRequests: &FirstRequests{}, endsSlowLoops: true}
	for name, c := range map[string]struct {
		opts       Options
		age, lived time.Duration
		want       bool
	}{
		"a slow loop":         {disturbed, 2 * slowLoopTime, time.Minute, true},
		"it has only begun":   {disturbed, slowLoopTime / 2, time.Minute, false},
		"it gets further now": {disturbed, 2 * slowLoopTime, time.Hour, false},
		"without a fault":     {Options{endsSlowLoops: true}, 2 * slowLoopTime, time.Minute, false},
		"a written scenario":  {Options{FirstRequests: &FirstRequests{}}, 2 * slowLoopTime, time.Minute, false},
	} {
		s := &starter{opts: &c.opts}
		l := &life{restarts: loopsAtLength, began: time.Now().Add(-c.lived), lastedBefore: time.Minute}
		if got := s.isLooping(l, c.age); got != c.want {
			t.Errorf("%s: %v", name, got)
		}
	}
}

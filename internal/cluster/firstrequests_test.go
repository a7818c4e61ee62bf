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

package app

import (
	"testing"
)

func TestCountFailedCalls(t *testing.T) {
	const counters = "Ip: InReceives OutNoRoutes\nIp: 900 1\nTcp: ActiveOpens AttemptFails\nTcp: 70 20\nUdp: NoPorts\nUdp: 300\n"
	if got := countFailedCalls(counters); got != 321 {
		t.Errorf("got %d, want 321", got)
	}
}

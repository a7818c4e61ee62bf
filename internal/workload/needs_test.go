package workload

import (
	"testing"

	"whitewater/pkg/harness/load"
)

func TestSuits(t *testing.T) {
	swaps, transactions := kinds{load.Get, load.CAS}, kinds{load.Txn, load.Transfer}
	for _, tc := range []struct {
		w        Workload
		has      []load.Kind
		promises []string
		want     bool
	}{
		{fencedLock(), Offered(swaps), nil, true},
		{fencedLock(), swaps, nil, false},
		{counters(), swaps, nil, false},
		{counters(), Offered(swaps), []string{"sequential"}, true},
		{counters(), Offered(swaps), []string{"eventual"}, false},
		{counters(), kinds{load.Increment, load.Count}, []string{"eventual"}, true},
		{bankTransfers(), transactions, []string{"snapshot-isolation"}, true},
		{bankTransfers(), transactions, []string{"read-committed"}, false},
	} {
		if got := tc.w.Suits(tc.has, tc.promises); got != tc.want {
			t.Errorf("%s with %v, promising %v: %t", tc.w.Name, tc.has, tc.promises, got)
		}
	}
}

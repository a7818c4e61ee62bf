package app

import (
	"slices"
	"testing"

	"whitewater/internal/check"
)

func TestCalmTimes_IgnoreTheFaultsOfTheFirstStart(t *testing.T) {
	calm, faults := calmTimes([]check.Fault{{From: 1, To: 2}, {From: 20, To: 50}, {From: 30, To: 40}}, 10)
	if calm.Before != 20 || calm.After != 50 || !slices.Equal(faults, []int64{20, 30}) {
		t.Errorf("got %+v and %v", calm, faults)
	}
}

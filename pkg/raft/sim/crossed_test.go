package sim

import (
	"testing"
	"time"
)

func TestCrossed_BothClustersGoOn(t *testing.T) {
	for seed := range uint64(16) {
		plan := Plan{Seed: seed, Nodes: 3 + 2*int(seed%2), Duration: time.Second, MorePeers: Crossed}
		plan.Network.Delay = time.Millisecond
		plan.Tuning.DisablePreVote = seed >= 12
		report := Run(Options{Service: ledgers{}}, plan)
		if report.Failure != nil || report.Counts["unrelated clusters"] != 1 {
			t.Errorf("%vfailure %v, %d unrelated clusters", plan, report.Failure, report.Counts["unrelated clusters"])
		}
	}
}

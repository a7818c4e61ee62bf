package sim

import (
	"testing"
	"time"
)

func TestMorePeers_FoundNothingOrAreReported(t *testing.T) {
	for mistake, outcome := range map[PeersMistake]string{WhileUp: "foundings refused", WhileDown: "second clusters"} {
		for seed := range uint64(6) {
			plan := Plan{Seed: seed, Nodes: 1 + int(seed%3), Duration: time.Second, MorePeers: mistake}
			plan.Network.Delay = time.Millisecond
			plan.Tuning.DisablePreVote = seed >= 3
			report := Run(Options{Service: ledgers{}}, plan)
			if report.Failure != nil || report.Counts[outcome] != 1 {
				t.Errorf("%vfailure %v, %d %s", plan, report.Failure, report.Counts[outcome], outcome)
			}
		}
	}
}

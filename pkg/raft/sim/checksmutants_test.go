package sim

import (
	"slices"
	"strings"
	"testing"

	"whitewater/mutants"
)

// mutantSeeds is the number of seeds that must find a planted bug.
const mutantSeeds = 150

// TestChecks_Mutants: planted bugs fail the right checks. TestChecks_Fail covers the checks that no single bug can fail.
func TestChecks_Mutants(t *testing.T) {
	for _, c := range []struct {
		check, mutant string
		says          []string
	}{
		{ElectionSafety, "vote-late-reply", []string{" both lead term "}},
		{LogMatching, "ae-keeps-tail", []string{"n", " follows "}},
		{LeaderCompleteness, "commit-old-term", []string{": leader of term ", " by counting"}},
		{LeaderCompleteness, "vote-stale-log", []string{" leads term ", " without ", "which is committed"}},
		{StateMachineSafety, "ae-commit-unverified", []string{" commits ", " where ", " is committed"}},
		{StateMachineSafety, "apply-uncommitted", []string{"n", ": ", "appli", " committed"}},
		{VoteOnce, "vote-twice", []string{"n", " in term "}},
		{VoteOnce, "vote-cleared", []string{"n", " in term "}},
		{TermMonotonic, "term-falls", []string{"n", ": term fell from "}},
		{TermAdopted, "no-step-down", []string{"n", " received term ", " and stays in term "}},
		{CommitMajority, "commit-self-unsynced", []string{"n", " commits ", " in term ", "no majority of "}},
		{CommitMajority, "ae-ack-own-length", []string{"n", " commits ", " in term ", "no majority of "}},
		{Durability, "vote-forgotten", []string{"n", " starts "}},
		{Durability, "ack-before-fsync", []string{"n", " starts ", ", but had acknowledged "}},
		{StorageRecovers, "dir-not-synced", []string{"n", " cannot start: "}},
		{OneHistory, "second-cluster-mixes", []string{"n", " cluster"}},
		{OneHistory, "more-peers-found-again", []string{"n", " founds a second cluster"}},
		{StorageRecovers, "stranger-stops-founders", []string{"in the second cluster, ", "as if it had lost its disk"}},
		{FreshReads, "read-unconfirmed", []string{"n", " serves read #", " from index "}},
		{FreshReads, "read-shares-index", []string{"n", " serves read #", " from index "}},
		{HeartbeatLimit, "heartbeat-storm", []string{"n", " sends n", " 11 heartbeats within "}},
		{Liveness, "commit-no-noop", []string{"nothing commits within ", " although n", "state of the nodes:"}},
		{Calm, "no-prevote", []string{"n", " lost their leader ", "stepped down ", " had started an election in a higher term"}},
		{Convergence, "quota-leak", []string{"no agreement within ", " of term ", " waits since "}},
	} {
		t.Run(c.check+"/"+c.mutant, func(t *testing.T) {
			mutants.Use(t, c.mutant)
			f := lowestFailure(c.check, c.says)
			if f == nil {
				t.Fatalf("not caught by %d seeds with a message that has %q", mutantSeeds, c.says)
			}
			t.Logf("%v: %s", f.At, f.Message)
		})
	}
}

// lowestFailure returns how a check fails with the lowest seed whose message has all these parts; nil: there is none. One bug can break
// a check in several ways.
func lowestFailure(check string, says []string) *Failure {
	var lowest *Report
	Campaign{
		Options: Options{Service: ledgers{}}, Seeds: mutantSeeds,
		Each: func(r Report) bool {
			if r.Failure == nil || r.Failure.Check != check {
				return true
			}
			if slices.ContainsFunc(says, func(part string) bool { return !strings.Contains(r.Failure.Message, part) }) {
				return true
			}
			if lowest == nil || r.Plan.Seed < lowest.Plan.Seed {
				lowest = &r
			}
			return false
		},
	}.Run()
	if lowest == nil {
		return nil
	}
	return lowest.Failure
}

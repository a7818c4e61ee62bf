package protocol

import (
	"fmt"
	"runtime"
	"strings"
	"testing"

	"whitewater/mutants"
)

// TestMutants: the checks of the test cluster catch planted bugs, each with the message that fits.
func TestMutants(t *testing.T) {
	for _, c := range []struct {
		mutant, message string // message: a part of it; empty: several checks can catch this bug
		scenario        func(testing.TB, uint64)
	}{
		{"vote-twice", "ElectionSafety", randomRunBare},
		{"commit-old-term", "by counting", randomRunBare},
		{"read-unconfirmed", "read got index", readWithoutMajority},
		{"no-step-down", "term", oldLeader},
		{"no-joint", "LeaderCompleteness", func(t testing.TB, seed uint64) { replaceMajority(t, seed) }},
		{"member-before-noop", "LeaderCompleteness", func(t testing.TB, seed uint64) { twoRemovals(t, seed) }},
		{"lost-disk-counts", "LeaderCompleteness", func(t testing.TB, seed uint64) { wipedFounder(t, seed) }},
		{"lease-outlives-transfer", "read got index", leaseAfterTransfer},
		{"vote-cleared", "ElectionSafety", randomRunBare},
		{"vote-late-reply", "both lead", randomRunDefault},
		{"prevote-remembers", "no leader", failedLeader},
		{"heartbeat-storm", "requests in a second", idleLeader},
		{"term-falls", "term fell", randomRunBare},
		{"ae-keeps-tail", "LogMatching", randomRunBare},
		{"ae-heartbeat-ok", "acknowledges its log", randomRunDefault},
		{"ae-commit-unverified", "StateMachineSafety", randomRunBare},
		{"apply-uncommitted", "StateMachineSafety", randomRunBare},
		{"commit-falls", "StateMachineSafety", randomRunBare},
		{"commit-no-noop", "", randomRunBare},
		{"member-lost-on-restart", "", randomRunDefault},
		{"member-not-in-snapshot", "", randomRunBare},
		{"read-no-noop", "read got index", randomRunBare},
		{"read-shares-index", "read got index", randomRunBare},
		{"read-lease-pause", "read got index", leaseAfterPause},
		{"transfer-stuck", "proposal after an election timeout", func(t testing.TB, _ uint64) { failedTransfer(t) }},
		{"read-ack-reused", "no node confirmed", readOnEarlierRequests},
		{"prevote-no-log", "raised the term", outdatedCandidate},
		{"ae-match-falls", "match index", lateReplies},
		{"heartbeat-acks-unsynced", "acknowledges its log", randomRunDefault},
		{"snap-ack-early", "not on its disk", randomRunDefault},
		{"quota-leak", "proposals of 10 bytes were committed", overloadedLeader},
		{"hung-disk-leads", "after 1m", func(t testing.TB, _ uint64) { hungLeader(t) }},
		{"full-leader-accepts", "want ErrDiskFull", func(t testing.TB, _ uint64) { fullLeader(t) }},
		{"full-follower-accepts", "the full node has", func(t testing.TB, _ uint64) { fullFollower(t) }},
		{"first-election-waits", "at most 150ms", func(t testing.TB, _ uint64) { firstTimeouts(t) }},
	} {
		t.Run(c.mutant, func(t *testing.T) {
			mutants.Use(t, c.mutant)
			message, seed := firstFailure(t, 400, c.scenario)
			if message == "" {
				t.Fatal("not caught by 400 seeds")
			}
			t.Logf("seed %d: %s", seed, message)
			if !strings.Contains(message, c.message) {
				t.Errorf("caught by %q, want a message with %q", message, c.message)
			}
		})
	}
}

// randomRunBare is a random run without the optional protections, which hide many bugs.
func randomRunBare(t testing.TB, seed uint64) {
	randomRun(t, seed, nil, func(o *Options) {
		o.DisablePreVote, o.DisableStickiness, o.DisableCheckQuorum = true, true, true
		o.MaxBatch = 1
	})
}

func randomRunDefault(t testing.TB, seed uint64) { randomRun(t, seed, nil, nil) }

// firstFailure runs a scenario with each seed until one fails. It returns the message, or an empty one if none fails.
func firstFailure(t *testing.T, seeds uint64, scenario func(testing.TB, uint64)) (message string, seed uint64) {
	t.Helper()
	for seed := range seeds {
		r := &recorder{TB: t}
		done := make(chan struct{})
		go func() {
			defer close(done)
			scenario(r, seed)
		}()
		<-done
		if r.message != "" {
			return r.message, seed
		}
	}
	return "", seeds
}

// recorder is a testing.TB that keeps the message of Fatalf instead of failing the test.
type recorder struct {
	testing.TB
	message string
}

func (r *recorder) Helper() {}

func (r *recorder) Logf(string, ...any) {}

func (r *recorder) Fatalf(format string, args ...any) {
	r.message = fmt.Sprintf(format, args...)
	runtime.Goexit()
}

package main

import "fmt"

// The queries in this file follow the definition of churn in internal/evidence/churn. test/monitoring compares the two.

// hasBeenLed has a value once the cluster has had a leader: only a leader appends entries. A lab's node cannot see its log, so there the
// sign is that a node has known a leader.
func hasBeenLed(offset string) string {
	return fmt.Sprintf("(%s or %s) > 0", highest("raft_last_log_index", offset), highest("raft_leader_changes_total", offset))
}

// leaderChanges counts the elections that were won in the chosen time, apart from the first.
func leaderChanges() string {
	return countedByHarness("harness_leader_changes_total") + " or " + scrapedLeaderChanges()
}

// scrapedLeaderChanges counts them from the nodes' metrics.
func scrapedLeaderChanges() string {
	wins := func(offset string) string {
		return lastKnown(inCluster("raft_elections_finished_total", `kind="vote"`, `outcome="won"`), "1h", offset)
	}
	// A new cluster can take the name of an old one. Its first win then looks like a counter after a restart, but is not of a later term.
	isLaterTerm := highestOfPresent("raft_last_won_term", "") + " > " + highestOfPresent("raft_last_won_term", stepBefore)
	ofLaterTerms := fmt.Sprintf("sum(%s) and %s and %s", riseInStep(wins), isLaterTerm, hasBeenLed(stepBefore))
	// The nodes are scraped at different times, so a win can show after a later one. It is not the first if its process had entries before.
	before := func(metric string) string { return lastKnown(inCluster(metric), "1h", stepBefore) }
	hadEntries := fmt.Sprintf("(%s or %s) > 0", before("raft_last_log_index"), before("raft_leader_changes_total"))
	ofEarlierTerms := fmt.Sprintf("sum((%s - %s) and on (node, instance) %s unless on (node, instance) %s)", wins(""), wins(stepBefore), hadEntries, restartedInStep())
	return sumOfSteps(fmt.Sprintf("(%s) or %s or 0 * %s", ofLaterTerms, ofEarlierTerms, highest("raft_term", "")))
}

// electionsWithoutWinner counts the other terms since the first leader. It subtracts whole sums, because a term can begin in one step and
// be won in the next.
func electionsWithoutWinner() string {
	terms := fmt.Sprintf("(%s and %s) or 0 * %s", electionsInStep(), hasBeenLed(stepBefore), highest("raft_term", ""))
	ofScenario := countedByHarness("harness_elections_total") + " - " + countedByHarness("harness_leader_changes_total")
	return fmt.Sprintf("clamp_min(%s or %s - %s, 0)", ofScenario, sumOfSteps(terms), scrapedLeaderChanges())
}

// longestWithoutLeader returns the longest row of steps without a leader, in seconds. A cluster that nobody scrapes any more has ended,
// and lacks no leader.
func longestWithoutLeader() string {
	exists := fmt.Sprintf("(count(%s) or count(%s))", inCluster("up", `job="raft"`), inCluster("harness_node_up"))
	isLed := fmt.Sprintf("count(%s == 1)", inCluster("raft_role", `role="leader"`))
	lacksLeader := fmt.Sprintf("((%s and %s) unless %s)", exists, hasBeenLed(""), isLed)
	const now = "vector(time())"
	since := fmt.Sprintf("max_over_time((%s unless %s)%s) or min_over_time(%s%s)", now, lacksLeader, eachStep, now, eachStep)
	return fmt.Sprintf("max_over_time((time() - (%s))%s) and %s", since, eachStep, highest("raft_term", ""))
}

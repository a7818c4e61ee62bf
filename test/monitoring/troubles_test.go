package monitoring_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// The times of a trouble, in seconds.
const (
	troubleBegins = 300
	troubleEnds   = 900
	allCalm       = 1800
)

// course gives a series' value at each second.
type course func(second int) any

// courses are by series, as in "n1 raft_role role=leader". A proxy's have - for the node.
type courses map[string]course

func level(usual, troubled any) course {
	return func(s int) any {
		if troubleBegins <= s && s < troubleEnds {
			return troubled
		}
		return usual
	}
}

// rising has two rates per second.
func rising(first, usual, troubled int) course {
	return func(s int) any { return first + usual*s + (troubled-usual)*max(0, min(s, troubleEnds)-troubleBegins) }
}

// blip differs in a single scrape.
func blip(before, during, after int) course {
	return func(s int) any { return []int{before, during, after}[min(max(s-troubleBegins+1, 0), 2)] }
}

func slow(histogram string) courses {
	bucket := "n1 " + histogram + "_bucket le="
	return courses{bucket + "0.05": rising(0, 9, 0), bucket + "0.5": rising(0, 9, 9), bucket + "+Inf": rising(0, 9, 9)}
}

type trouble struct {
	alert  string // "": none may fire
	series courses
}

func troubles() []trouble {
	const leads = "n1 raft_role role=leader"
	always, down, gone := level(1, 1), level(1, 0), level(1, "stale")
	return []trouble{
		{"RaftNoLeader", courses{"n1 up": always, leads: down}},
		{"RaftQuorumLost", courses{leads: down, "n1 up": always, "n2 up": down, "n3 up": down}},
		{"RaftQuorumLost", courses{leads: down, "n1 up": always, "n2 up": gone, "n3 up": gone, "n1 raft_members suffrage=voter": level(3, 3)}},
		{"RaftNodeDown", courses{leads: always, "n1 up": always, "n2 up": always, "n3 up": down}},
		{"RaftMemberSilent", courses{"n1 raft_peer_contact_age_seconds peer=n3": level(0.1, 100)}},
		{"RaftClusterGone", courses{leads: gone, "n1 up": gone}},
		{"RaftLinesDropped", courses{"n1 raftnode_dropped_lines_total": rising(0, 0, 1)}},
		{"RaftNodeRestarted", courses{"n1 process_start_time_seconds": func(s int) any { return min(s/(troubleEnds-200), 1) }}},
		{"RaftManyElections", courses{"n1 raft_term": rising(1, 0, 1)}},
		{"RaftNodeStartsElections", courses{"n1 raft_elections_started_total": rising(0, 0, 1)}},
		{"RaftTimersLate", slow("raft_timer_lateness_seconds")},
		{"RaftDiskSlow", slow("raft_storage_fsync_duration_seconds")},
		{"RaftCommitStalled", courses{leads: always, "n1 raft_last_log_index": rising(3, 9, 0), "n1 raft_commit_index": rising(0, 9, 0)}},
		{"RaftOverloaded", courses{"n1 raft_proposals_total result=overloaded": rising(0, 0, 1)}},
		{"RaftFollowerLags", courses{"n1 raft_last_log_index": blip(0, 20000, 20000), "n1 raft_peer_match_index peer=n2": level(20000, 0)}},
		{"RaftSecondCluster", courses{"n1 raft_foreign_peers": level(0, 2)}},
		{"RaftDiskHangs", courses{"n1 raft_disk_hangs": level(0, 1)}},
		{"RaftDiskFull", courses{"n1 raft_disk_full": level(0, 1)}},
		{"RaftDiskFull", courses{"n1 raft_storage_free_bytes": level(9<<30, 1<<30), "n1 raft_snapshot_size_bytes": level(1<<30, 1<<30)}},
		{"RaftTwoLeadersInOneTerm", courses{"n1 raft_last_won_term": level(3, 3), "n2 raft_last_won_term": level(0, 3)}},
		{"RaftAppliedUncommitted", courses{"n1 raft_applied_index": level(1, 2), "n1 raft_commit_index": always}},
		{"RaftHeartbeatLimitExceeded", courses{
			"n1 raft_heartbeats_sent_total peer=n2": rising(0, 10, 11), "n1 raft_monotonic_seconds": rising(0, 1, 1),
			"n1 process_start_time_seconds": always,
		}},
		{"RaftHeartbeatsUncounted", courses{
			"n1 raft_heartbeats_sent_total peer=n2": rising(0, 5, 5), "- chaosproxy_witness_heartbeats_total link=n1->n2": rising(0, 5, 9),
		}},
		{"RaftRuleBroken", courses{"- chaosproxy_witness_violations_total rule=vote_once": rising(0, 0, 1)}},

		// One scrape meets a transfer of leadership, a write of an idle cluster, or a burst. Or it fails.
		{"", courses{"n1 up": always, leads: blip(1, 0, 0), "n2 raft_role role=leader": blip(0, 0, 1)}},
		{"", courses{leads: always, "n1 raft_last_log_index": blip(5, 6, 6), "n1 raft_commit_index": blip(5, 5, 6)}},
		{"", courses{"n1 raft_last_log_index": blip(0, 20000, 20000), "n1 raft_peer_match_index peer=n2": blip(0, 0, 20000)}},
		{"", courses{leads: always, "n1 up": always, "n2 up": blip(1, 0, 1), "n3 up": blip(1, 0, 1)}},
	}
}

func (c trouble) replay(seconds int) replay {
	r := replay{Name: c.alert, Interval: fmt.Sprint(seconds, "s")}
	for name, value := range c.series {
		words, matchers := strings.Fields(name), `cluster="c"`
		if words[0] != "-" {
			matchers += fmt.Sprintf(`,job="raft",node=%q`, words[0])
		}
		for _, label := range words[2:] {
			matchers += "," + strings.Replace(label, "=", `="`, 1) + `"`
		}
		var values []string
		for s := 0; s <= allCalm; s += seconds {
			values = append(values, fmt.Sprint(value(s)))
		}
		r.add(words[1]+"{"+matchers+"}", values)
	}
	const everFired = `count_over_time(ALERTS{alertstate="firing"}[1h])`
	if c.alert == "" {
		r.expect(false, troubleEnds, everFired)
		return r
	}
	r.expect(false, troubleBegins-1, everFired)
	r.expect(true, troubleEnds-1, fmt.Sprintf(`count_over_time(ALERTS{alertstate="firing",alertname=%q}[130s]) == 10`, c.alert))
	r.expect(false, allCalm, "ALERTS")
	return r
}

// Each alert is silent before its trouble, fires without a break while it lasts, and ends.
func TestAlertsAtEachInterval(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("evaluates hours of samples")
	}
	for _, rule := range readRules(t) {
		if !slices.ContainsFunc(troubles(), func(c trouble) bool { return c.alert == rule.Alert }) {
			t.Errorf("no trouble makes %s fire", rule.Alert)
		}
	}
	rules, err := filepath.Abs(prometheusRules)
	if err != nil {
		t.Fatal(err)
	}
	atEachInterval(t, func(t *testing.T, seconds int) {
		var tests []replay
		for _, c := range troubles() {
			tests = append(tests, c.replay(seconds))
		}
		runReplays(t, tests, rules)
	})
}

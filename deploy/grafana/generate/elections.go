package main

import (
	"github.com/grafana/grafana-foundation-sdk/go/cog"
	"github.com/grafana/grafana-foundation-sdk/go/dashboard"
	"github.com/grafana/grafana-foundation-sdk/go/units"
)

// elections is the dashboard Elections. It shows the leader, the elections by node and reason, and the heartbeat rate.
func elections() (dashboard.Dashboard, error) {
	return layout{
		uid:         "whitewater-elections",
		title:       "Whitewater / Elections",
		description: "Which node leads, who starts elections and why, and whether heartbeats stay within their limit.",
		annotations: annotations(),
		rows: []row{
			{title: "Who starts elections, and why", panels: causes()},
			{title: "How elections end", panels: electionPanels()},
			{title: "Terms and leaders", panels: leadership()},
			{title: "Heartbeats", panels: heartbeats()},
			{title: "Heartbeats in detail", collapsed: true, panels: heartbeatDetails()},
		},
	}.build()
}

// causes fits on one screen: what the nodes do, and below it the causes of elections, so that a user can compare them by time.
func causes() []panel {
	return []panel{
		{
			title: "Leader changes", unit: units.NoUnit, width: 6, height: 3, drawing: number,
			description: "Elections that a node won in the chosen time, apart from the cluster's first. A node that is elected again counts, too.",
			queries:     []query{{leaderChanges(), "leader changes"}},
		},
		{
			title: "Elections without a winner", unit: units.NoUnit, width: 6, height: 3, drawing: number,
			description: "Terms in the chosen time that nobody won, since the cluster's first leader. Outside of scenarios, a winner that ends before the next scrape is not seen.",
			queries:     []query{{electionsWithoutWinner(), "without a winner"}},
		},
		{
			title: "Longest time without a leader", unit: units.Seconds, width: 6, height: 3, drawing: number,
			description: "The longest time in which no node that answered had the role of leader, since the cluster's first leader. It is as exact as the time between two scrapes, and less over a long range.",
			queries:     []query{{longestWithoutLeader(), "without a leader"}},
		},
		{
			title: "Elections", unit: units.NoUnit, width: 6, height: 3, drawing: number,
			description: "Elections of the whole cluster in the chosen time, won or not. Each begins a new term. Pre-votes do not count.",
			queries:     []query{{electionsInRange(), "elections"}},
		},
		{
			title: "Roles", unit: units.NoUnit, width: 24, height: 5, drawing: lanes,
			description: "The role that each node reports. In a gap the node did not answer. Two leaders are normal for a moment, because the old one does not know yet that there is a new one. In the same term, they are a bug.",
			queries: []query{{
				expr: `sum by (node) (` + of("raft_role", `role="pre_candidate"`) +
					` or 2 * ` + of("raft_role", `role="candidate"`) +
					` or 3 * ` + of("raft_role", `role="leader"`) + `)`,
				legend: "{{node}}",
			}},
			states: map[int]state{
				0: {"follower", "semi-dark-blue"},
				1: {"pre-candidate", "yellow"},
				2: {"candidate", "orange"},
				3: {"leader", "green"},
			},
		},
		{
			title: "Elections started", unit: units.Short, width: 12, drawing: bars,
			description: "How often each node tried to become the leader, by reason. timeout: it received nothing from the leader for an election timeout. leader_lost: the leader's connections closed. transfer: the leader asked it to.",
			queries:     []query{{attemptsInStep(), "{{node}}, {{reason}}"}},
		},
		{
			title: "Fsync, p99", unit: units.Seconds, width: 12, drawing: lines,
			description: "How long each node's disk takes to make a write durable. A sync that hangs appears when it ends. If the leader's disk finishes no write for --disk-timeout, the leader hands over.",
			queries:     []query{{p99("node", of("raft_storage_fsync_duration_seconds_bucket")), "{{node}}"}},
		},
		{
			title: "Timer lateness, p99", unit: units.Seconds, width: 12, drawing: lines,
			description: "How late a node's timers fired, because its machine was busy. If this reaches half of the election timeout, elections start for this reason alone.",
			queries:     []query{{p99("node, timer", of("raft_timer_lateness_seconds_bucket")), "{{node}}, {{timer}} timer"}},
		},
		{
			title: "Age of leader contact", unit: units.Seconds, width: 12, drawing: lines,
			description: "The time since a node accepted the last message from the leader. When it reaches the election timeout, a follower starts a pre-vote.",
			queries:     []query{{of("raft_leader_contact_age_seconds"), "{{node}}"}},
		},
	}
}

func electionPanels() []panel {
	return []panel{
		{
			title: "Elections finished", unit: units.Short, width: 8, drawing: bars,
			description: "Pre-votes and elections that ended, by outcome. Many timeouts in a row mean split votes, or that no majority is connected.",
			queries:     []query{{happenedInStep("kind, outcome", of("raft_elections_finished_total")), "{{kind}}, {{outcome}}"}},
		},
		{
			title: "Refused votes", unit: units.Short, width: 8, drawing: bars,
			description: "Votes and pre-votes that nodes refused, by reason.",
			queries:     []query{{happenedInStep("kind, decision", of("raft_votes_total", `decision!="granted"`)), "{{kind}}, {{decision}}"}},
		},
		{
			title: "Leader changes seen", unit: units.Short, width: 8, drawing: bars,
			description: "How often the leader that a node knows changed.",
			queries:     []query{{happenedInStep("node", of("raft_leader_changes_total")), "{{node}}"}},
		},
		{
			title: "Step-downs", unit: units.Short, width: 8, drawing: bars,
			description: "Leaders that stepped down, by node and reason. Killed leaders are not counted.",
			queries:     []query{{happenedInStep("node, reason", of("raft_stepdowns_total")), "{{node}}, {{reason}}"}},
		},
		{
			title: "Time from campaign to win", unit: units.Seconds, width: 8, drawing: points,
			description: "How long the elections took that a node won.",
			queries:     []query{{mean("node", "raft_election_duration_seconds"), "{{node}}"}},
		},
		{
			title: "Time without a known leader", unit: units.PercentUnit, width: 8, drawing: lines, max: cog.ToPtr(1.0),
			description: "The share of the time in which each node knew no leader. The node measures it, so it includes times between two scrapes.",
			queries: []query{{
				`rate(` + of("raft_leaderless_seconds_total") + `[$__rate_interval])`, "{{node}}",
			}},
		},
	}
}

func leadership() []panel {
	return []panel{
		{
			title: "Term", unit: units.NoUnit, width: 6, drawing: steps,
			description: "The current term of each node. It never decreases, also not over a restart. It rises with each election that follows a successful pre-vote.",
			queries:     []query{{of("raft_term"), "{{node}}"}},
		},
		{
			title: "Last term won", unit: units.NoUnit, width: 6, drawing: steps,
			description: "The term of the last election that each node won since it started, 0 if none. It stays when the node steps down. Two nodes with the same value above 0 would be two leaders of one term, which Raft forbids.",
			queries:     []query{{of("raft_last_won_term"), "{{node}}"}},
		},
		{
			title: "Nodes that know each leader", unit: units.Short, width: 6, drawing: steps,
			description: "The number of nodes that regard each node as the leader, including itself. If it is below the number of running nodes, some know no leader or another one.",
			queries:     []query{{`sum by (leader) (` + of("raft_known_leader") + `)`, "{{leader}}"}},
		},
		{
			title: "Age of quorum contact", unit: units.Seconds, width: 6, drawing: lines,
			description: "For leaders, the time since a majority answered. When it reaches the election timeout, the leader steps down.",
			queries:     []query{{of("raft_quorum_contact_age_seconds"), "{{node}}"}},
		},
	}
}

// heartbeatLimit returns the most heartbeats that a node may send to one peer in any second.
func heartbeatLimit() *float64 { return cog.ToPtr(10.0) }

func heartbeats() []panel {
	return []panel{
		{
			title: "Heartbeats sent per peer", unit: countsPerSecond, width: 12, drawing: lines, limit: heartbeatLimit(),
			description: "AppendEntries without entries, as the mean of the last four scrapes. The red line is the limit: ten in any one second. The next panel shows the highest number in one second.",
			queries: []query{{
				`rate(` + of("raft_heartbeats_sent_total") + `[$__rate_interval])`, "{{node}} to {{peer}}",
			}},
		},
		{
			title: "Most heartbeats in any one second", unit: units.Short, width: 12, drawing: steps, limit: heartbeatLimit(),
			description: "The highest number in any second since the node started, measured by the node. Above the red line the node broke the limit.",
			queries: []query{{
				of("raft_heartbeats_per_second_max"), "{{node}} to {{peer}}",
			}},
		},
	}
}

func heartbeatDetails() []panel {
	return []panel{
		{
			title: "Heartbeats beyond the limit", unit: units.Short, width: 8, drawing: lines,
			description: "Heartbeats of the last four scrapes that were more than ten per second. Above 0 the node broke the limit. Nothing is shown for that long after a restart.",
			queries:     []query{{beyondLimit(), "{{node}} to {{peer}}"}},
		},
		{
			title: "Heartbeats received", unit: countsPerSecond, width: 8, drawing: lines,
			description: "Heartbeats that each node received from the leader.",
			queries: []query{{
				`rate(` + of("raft_heartbeats_received_total") + `[$__rate_interval])`, "{{node}}",
			}},
		},
		{
			title: "Heartbeats suppressed by pacing", unit: countsPerSecond, width: 8, drawing: lines,
			description: "Updates of the commit index that a leader delayed, to stay within the limit on heartbeats.",
			queries: []query{{
				`rate(` + of("raft_heartbeats_suppressed_total") + `[$__rate_interval])`, "{{node}} to {{peer}}",
			}},
		},
	}
}

// beyondLimit compares two samples by the node's own clock. d seconds are covered by ceil(d) seconds of at most ten
// heartbeats each, so a positive value proves that the limit was exceeded. The samples must be of the same process.
func beyondLimit() string {
	sent, clock, start := of("raft_heartbeats_sent_total"), of("raft_monotonic_seconds"), of("process_start_time_seconds", `job="raft"`)
	return `clamp_min((` + sent + ` - ` + sent + ` offset $__rate_interval)` +
		` - on (cluster, node) group_left () 10 * ceil(` + clock + ` - ` + clock + ` offset $__rate_interval)` +
		` and on (cluster, node) ` + start + ` == ` + start + ` offset $__rate_interval, 0)`
}

package raft

import (
	"cmp"
	"slices"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/check/kv"
)

// With returns Raft's checks around the checks of a workload, in the order of the report. If the workload has the check "durability", it
// also judges the nodes' logs and restarts.
func With(workload ...check.Check) []check.Check {
	workload = slices.Clone(workload)
	for i, c := range workload {
		if c.Name == kv.Durability().Name {
			workload[i] = withLogs(c)
		}
	}
	return slices.Concat(ofNodes(), workload, ofWire())
}

// ofNodes returns the checks of what the nodes report.
func ofNodes() []check.Check {
	return []check.Check{
		{
			Name: "heartbeat-rate", Needs: "heartbeat counters", From: check.Heartbeats | check.Peers, Examine: heartbeatRate,
		},
		{
			Name: "heartbeat-agreement", Needs: "heartbeats", From: check.EventLog | check.Peers, Examine: heartbeatAgreement,
		},
		{
			Name: "commit-progress", Needs: "commits while a majority was connected", From: check.EventLog, Examine: commitProgress,
		},
		{
			Name: "commit-monotonic", Needs: "commit indexes", From: check.EventLog, Examine: commitMonotonic,
		},
		{
			Name: "applied-behind-commit", Needs: "applied entries", From: check.EventLog, Examine: appliedBehindCommit,
		},
		{
			Name: "election-safety", Needs: "elections", From: check.Leaders, Examine: electionSafety,
		},
		{
			Name: "vote-once", Needs: "votes", From: check.EventLog, Examine: voteOnce,
		},
		{
			Name: "term-monotonic", Needs: "terms", From: check.EventLog, Examine: termMonotonic,
		},
		{
			Name: "commit-rule", Needs: "commits by a leader", From: check.EventLog, Examine: commitRule,
		},
		{
			Name: "log-matching", Needs: "appended entries", From: check.EventLog, Examine: logMatching,
		},
		{
			Name: "leader-completeness", Needs: "elections", From: check.EventLog, Examine: leaderCompleteness,
		},
		{
			Name: "state-machine-safety", Needs: "applied entries", From: check.Applied, Examine: stateMachineSafety,
		},
		{
			Name: "membership", Needs: "configurations", From: check.EventLog, Examine: membership,
		},
		{
			Name: "stale-leader", Needs: "elections", From: check.EventLog, Examine: staleLeader,
		},
	}
}

// ofWire returns the checks of what the proxy saw.
func ofWire() []check.Check {
	return []check.Check{
		{
			Name: "witness", Needs: "messages", From: check.EventLog | check.Peers, Examine: wireRules,
		},
		{
			Name: "witness-agreement", Needs: "votes or leaders on the wire", From: check.EventLog | check.Peers, Examine: witnessAgreement,
		},
		{
			Name: "traffic-agreement", Needs: "received messages", From: check.EventLog | check.Peers, Examine: trafficAgreement,
		},
	}
}

// electionTimeout also reads the deprecated field T.
func electionTimeout(r *check.Run) time.Duration {
	return cmp.Or(r.ElectionTimeout, r.T)
}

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
			Name: "heartbeat-rate", Property: "no node sends a peer more than ten heartbeats in any second",
			Needs: "heartbeat counters", From: check.Heartbeats, Examine: heartbeatRate,
		},
		{
			Name: "heartbeat-agreement", Property: "a node and the proxy count the same heartbeats",
			Needs: "heartbeats", From: check.EventLog, Examine: heartbeatAgreement,
		},
		{
			Name: "commit-progress", Property: "the commit index advances while a majority is connected and clients write",
			Needs: "commits while a majority was connected", From: check.EventLog, Examine: commitProgress,
		},
		{
			Name: "commit-monotonic", Property: "the commit index of a process never decreases",
			Needs: "commit indexes", From: check.EventLog, Examine: commitMonotonic,
		},
		{
			Name: "applied-behind-commit", Property: "an entry is in the log before it is committed, and committed before it is applied",
			Needs: "applied entries", From: check.EventLog, Examine: appliedBehindCommit,
		},
		{
			Name: "election-safety", Property: "at most one leader is elected in a term",
			Needs: "elections", From: check.Leaders, Examine: electionSafety,
		},
		{
			Name: "vote-once", Property: "a node votes for at most one candidate in a term, also after a restart",
			Needs: "votes", From: check.EventLog, Examine: voteOnce,
		},
		{
			Name: "term-monotonic", Property: "the term of a node never decreases, also after a restart",
			Needs: "terms", From: check.EventLog, Examine: termMonotonic,
		},
		{
			Name: "commit-rule", Property: "a leader counts replicas only to commit entries of its own term",
			Needs: "commits by a leader", From: check.EventLog, Examine: commitRule,
		},
		{
			Name: "log-matching", Property: "logs that hold an entry with the same index and term are identical up to that entry",
			Needs: "appended entries", From: check.EventLog, Examine: logMatching,
		},
		{
			Name: "leader-completeness", Property: "a leader's log holds every entry that was committed in earlier terms",
			Needs: "elections", From: check.EventLog, Examine: leaderCompleteness,
		},
		{
			Name: "state-machine-safety", Property: "no two nodes apply different entries at the same index",
			Needs: "applied entries", From: check.Applied, Examine: stateMachineSafety,
		},
		{
			Name: "membership", Property: "members change by joint consensus, and majorities are those of the current configuration",
			Needs: "configurations", From: check.EventLog, Examine: membership,
		},
		{
			Name: "stale-leader", Property: "a leader steps down when it learns of a higher term",
			Needs: "elections", From: check.EventLog, Examine: staleLeader,
		},
	}
}

// ofWire returns the checks of what the proxy saw.
func ofWire() []check.Check {
	return []check.Check{
		{
			Name: "witness", Property: "no message on the wire breaks a rule of Raft",
			Needs: "messages", From: check.EventLog, Examine: wireRules,
		},
		{
			Name: "witness-agreement", Property: "the nodes' events contain every vote and leader seen on the wire",
			Needs: "votes or leaders on the wire", From: check.EventLog, Examine: witnessAgreement,
		},
		{
			Name: "traffic-agreement", Property: "no node received more messages than the proxy forwarded to it",
			Needs: "received messages", From: check.EventLog, Examine: trafficAgreement,
		},
	}
}

// electionTimeout also reads the deprecated field T.
func electionTimeout(r *check.Run) time.Duration {
	return cmp.Or(r.ElectionTimeout, r.T)
}

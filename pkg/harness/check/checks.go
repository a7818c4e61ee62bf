package check

import (
	"context"
	"fmt"
)

// Verdict is the outcome of a check, or of a whole run.
type Verdict string

// The verdicts. Unknown means that the run does not show enough to decide.
const (
	Pass    Verdict = "pass"
	Fail    Verdict = "fail"
	Unknown Verdict = "unknown"
	// NotObserved is the verdict of a check whose evidence the system does not provide. It does not change the verdict of the run.
	NotObserved Verdict = "not observed"
)

// Finding is the result of one check.
type Finding struct {
	Check    string   `json:"check"`
	Verdict  Verdict  `json:"verdict"`
	Summary  string   `json:"summary"`            // one line
	When     int64    `json:"when,omitempty"`     // CLOCK_MONOTONIC nanoseconds of the earliest failure; 0: it has no single moment
	Later    []int64  `json:"later,omitempty"`    // only for "node-exit": times of the node's later exits
	Node     string   `json:"node,omitempty"`     // the node that failed, if the failure belongs to one node
	Evidence []string `json:"evidence,omitempty"` // one line each
	// Operations has the ids of the operations that show the failure, at most 1000. For linearizability, the first one is the response
	// that no order explains, and the others contradict it.
	Operations []int    `json:"operations,omitempty"`
	Allowed    []string `json:"allowed,omitempty"` // linearizability: values that this response could have had
	Lacks      string   `json:"lacks,omitempty"`   // NotObserved: the key of the system file that would make the check possible
}

// Check judges one property.
type Check struct {
	Name     string // as in scenario files and reports
	Property string // what must hold
	needs    string // names the evidence in messages that say it is missing
	judge    func(context.Context, *result) (summary string)
	from     Evidence // evidence that the check uses; if it is in Run.Missing, the verdict is NotObserved
}

// Evidence is what a run can show. Values are combined with |.
type Evidence uint8

const (
	// Raftnode is everything that raftnode shows: events, logs and metrics.
	Raftnode Evidence = 1 << iota
	// Leaders is which node led in which term.
	Leaders
	// Applied is which commands each node applied.
	Applied
	// Clients is the history of the clients' operations.
	Clients
	// Heartbeats is the number of heartbeats, counted by the nodes or by the proxy.
	Heartbeats
)

// shownBy maps each kind of evidence to the key in a system file that provides it.
var shownBy = map[Evidence]string{Raftnode: "events", Leaders: "applied", Applied: "applied", Heartbeats: "heartbeat"}

// All returns the checks for systems with keys (key-value stores), in the order of the report. [Keyless] returns the others.
func All() []Check {
	return []Check{
		{"heartbeat-rate", "no node sends a peer more than ten heartbeats in any second", "heartbeat counters", heartbeatRate, Heartbeats},
		{"heartbeat-agreement", "a node and the proxy count the same heartbeats", "heartbeats", heartbeatAgreement, Raftnode},
		{"commit-progress", "the commit index advances while a majority is connected and clients write", "commits while a majority was connected", commitProgress, Raftnode},
		{"commit-monotonic", "the commit index of a process never decreases", "commit indexes", commitMonotonic, Raftnode},
		{"applied-behind-commit", "an entry is in the log before it is committed, and committed before it is applied", "applied entries", appliedBehindCommit, Raftnode},
		{"election-safety", "at most one leader is elected in a term", "elections", electionSafety, Leaders},
		{"vote-once", "a node votes for at most one candidate in a term, also after a restart", "votes", voteOnce, Raftnode},
		{"term-monotonic", "the term of a node never decreases, also after a restart", "terms", termMonotonic, Raftnode},
		{"commit-rule", "a leader counts replicas only to commit entries of its own term", "commits by a leader", commitRule, Raftnode},
		{"log-matching", "logs that hold an entry with the same index and term are identical up to that entry", "appended entries", logMatching, Raftnode},
		{"leader-completeness", "a leader's log holds every entry that was committed in earlier terms", "elections", leaderCompleteness, Raftnode},
		{"state-machine-safety", "no two nodes apply different entries at the same index", "applied entries", stateMachineSafety, Applied},
		{"membership", "members change by joint consensus, and majorities are those of the current configuration", "configurations", membership, Raftnode},
		{"stale-leader", "a leader steps down when it learns of a higher term", "elections", staleLeader, Raftnode},
		{"responses", "every response follows the rules of the protocol", "responses", responses, Clients},
		{"linearizability", "each key behaves like a single copy that executes one operation at a time", "completed operations", linearizability, Clients},
		{"durability", "no acknowledged write is lost", "acknowledged writes", durability, Clients},
		{"exactly-once", "a write takes effect once, however often it is retried", "acknowledged appends and a final read of their key", exactlyOnce, Clients},
		{"witness", "no message on the wire breaks a rule of Raft", "messages", wireRules, Raftnode},
		{"witness-agreement", "the nodes' events contain every vote and leader seen on the wire", "votes or leaders on the wire", witnessAgreement, Raftnode},
		{"traffic-agreement", "no node received more messages than the proxy forwarded to it", "received messages", trafficAgreement, Raftnode},
		{"load", "enough operations succeeded, and the faults had an effect", "successful operations", loadSuffices, 0},
	}
}

// Judge runs every check that applies to the run. Systems with and without keys have different checks. Checks that have not started when
// the context ends return Unknown.
func Judge(ctx context.Context, run *Run) []Finding {
	var findings []Finding
	for _, c := range run.checks() {
		findings = append(findings, c.Judge(ctx, run))
	}
	return findings
}

// Judge runs the check.
func (c Check) Judge(ctx context.Context, run *Run) Finding {
	if err := ctx.Err(); err != nil {
		return Finding{Check: c.Name, Verdict: Unknown, Summary: "not judged: " + err.Error()}
	}
	switch lacks := shownBy[c.from]; {
	case run.Missing&c.from == 0:
	case run.Missing&Clients != 0:
		return Finding{Check: c.Name, Verdict: NotObserved, Summary: "the scenario has no clients"}
	default:
		return Finding{Check: c.Name, Verdict: NotObserved, Summary: fmt.Sprintf("no %s: the system file has no key %s", c.needs, lacks), Lacks: lacks}
	}
	r := &result{run: run}
	summary := c.judge(ctx, r)
	return r.finding(c, summary)
}

// Worst returns the worst verdict of the findings: fail, then unknown, then pass. It ignores NotObserved, and returns Unknown if no
// other verdict is left.
func Worst(findings []Finding) Verdict {
	seen := map[Verdict]bool{}
	for _, f := range findings {
		seen[f.Verdict] = true
	}
	switch {
	case seen[Fail]:
		return Fail
	case seen[Pass] && !seen[Unknown] && !seen[""]:
		return Pass
	}
	return Unknown
}

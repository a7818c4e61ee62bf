package check

import (
	"cmp"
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
	// Allowed is the verdict of a failure that is a right answer to a fault, such as an exit after a failed write. It does not change the
	// verdict of the run either.
	Allowed Verdict = "allowed"
)

// Finding is the result of one check. Summary, What and Evidence are for people, and may be reworded: code reads the other fields.
type Finding struct {
	Check    string   `json:"check"`
	Verdict  Verdict  `json:"verdict"`
	Summary  string   `json:"summary"`            // one line
	When     int64    `json:"when,omitempty"`     // CLOCK_MONOTONIC nanoseconds of the earliest failure; 0: it has no single moment
	Later    []int64  `json:"later,omitempty"`    // times of the node's later exits, or of later failed restarts or doubled writes
	Node     string   `json:"node,omitempty"`     // the node that failed, if the failure belongs to one node
	Evidence []string `json:"evidence,omitempty"` // one line each
	Notes    []string `json:"notes,omitempty"`    // what the reader of a pass should know, although it breaks no promise
	// Measured is, for a pass, the figure that the check has compared with a limit, beside that limit; "": it has none.
	Measured string `json:"measured,omitempty"`
	// Count is the number of lost writes or, if none is lost, of other failures. Evidence and Operations may list fewer.
	Count int `json:"count,omitempty"`
	// Seen is when the earliest failure came to light, if that was after When. A lost write is dated when it was acknowledged, and seen
	// by a final read.
	Seen int64 `json:"seen,omitempty"`
	// Since is when a wait began that ran out at When; 0: the failure is no such wait.
	Since int64 `json:"since,omitempty"`
	// Operations has the ids of the operations that show the failure, at most 1000. For linearizability, the first one is the response
	// that no order explains, and the others contradict it.
	Operations []int    `json:"operations,omitempty"`
	Allowed    []string `json:"allowed,omitempty"` // linearizability: values that this response could have had
	Lacks      string   `json:"lacks,omitempty"`   // NotObserved: the key of the system file that would make the check possible
	// Cycle is the shortest cycle of transactions that the promised model forbids.
	Cycle *Cycle `json:"cycle,omitempty"`
	// Plots show the series of a broken rule about metrics.
	Plots []Plot `json:"plots,omitempty"`

	Kind     string    `json:"kind,omitempty"`     // of the earliest failure: a constant below, or a name that the check defines
	Why      string    `json:"why,omitempty"`      // for people: what shows the Kind of a wrong answer, unless Summary does
	Proof    []int     `json:"proof,omitempty"`    // ids of the operations that Why is about
	Nodes    []string  `json:"nodes,omitempty"`    // all nodes with a failure, sorted
	Place    Place     `json:"place,omitzero"`     // of the earliest failure
	Said     string    `json:"said,omitempty"`     // the system's own words, such as the message of a panic
	Above    string    `json:"above,omitempty"`    // the error above Said, if that is only a hint
	Then     string    `json:"then,omitempty"`     // the last crash that followed from Said
	What     string    `json:"what,omitempty"`     // Summary without the time and the kind at its beginning; "": it begins with neither
	Property string    `json:"property,omitempty"` // what a failed [Check] demands. If it is set, the first line of Evidence says so
	More     []Finding `json:"more,omitempty"`     // further exits, alarms or failed restarts, which may have other causes
	// Gists has, for a test command, each distinct way in which it or one of its tests has failed, without the values.
	Gists []string `json:"gists,omitempty"`
	// Wordings tells apart the failures that share a gist. Older runs have none.
	Wordings []Wording `json:"wordings,omitempty"`
	// FormerGist and FormerSummary are what earlier releases have said instead, if that differs.
	FormerSummary string `json:"former_summary,omitempty"`
	FormerGist    string `json:"former_gist,omitempty"`

	Class    Class    `json:"class,omitempty"`   // of a failure; the judge takes it from the check's [Row] unless it is set
	Excuse   string   `json:"excuse,omitempty"`  // the name of the excuse that has made a failure unknown or allowed
	RestsOn  string   `json:"-"`                 // the name of an excuse, if the check finds no failure in the evidence that this leaves
	Observed Observed `json:"observed,omitzero"` // of a pass
}

// Wording is one problem that a test command has reported, without what differs between runs.
type Wording struct {
	Gist    string `json:"gist"` // the one that it is a part of
	Text    string `json:"text"`
	AsCause string `json:"as_cause,omitempty"` // of a further line of output: its Text in a run that ends with this line
	Pattern string `json:"pattern,omitempty"`  // Text with * for its random parts; "": none is known
	Former  string `json:"former,omitempty"`   // Text in an earlier release, if that differs
}

// Failures returns Evidence without the line that only states the Property.
func (f Finding) Failures() []string {
	if f.Property == "" || len(f.Evidence) == 0 {
		return f.Evidence
	}
	return f.Evidence[1:]
}

// Place is where a failure happened.
type Place struct {
	Step string `json:"step,omitempty"` // the name of the scenario's step
	Code string `json:"code,omitempty"` // in the system's source, as in "main.apply (node.go:31)"
	File string `json:"file,omitempty"` // in the run's folder
	Line int    `json:"line,omitempty"` // of File, from 1
}

// Kinds of failures.
const (
	KindCrash     = "crash"      // a process has ended by itself, or has printed an alarm
	KindLostWrite = "lost-write" // an acknowledged write is gone
	KindProperty  = "property"   // an assertion or a rule of the system itself is broken; Said is its message
	KindSetup     = "setup"      // a call under `setup` of the system file has failed
	KindCommand   = "command"    // a test command has not ended well; Place.Code names it
	KindNoDisks   = "no-disks"   // this machine cannot watch the disks of nodes
)

// Check judges one property.
type Check struct {
	Name     string   // as in scenario files and reports
	Property string   // what must hold; "": what its [Row] says
	Needs    string   // names the evidence in messages that say it is missing
	From     Evidence // evidence that the check uses; if it is in Run.Missing, the verdict is NotObserved
	// Examine reports to the result what the run shows. It returns the summary of a pass.
	Examine func(context.Context, *Result) (summary string)
}

// Evidence is what a run can show. Values are combined with |.
type Evidence uint8

const (
	// EventLog is what a system with an event log shows: its events, and the logs and metrics that go with them.
	EventLog Evidence = 1 << iota
	// Leaders is which node led in which term.
	Leaders
	// Applied is which commands each node applied.
	Applied
	// Clients is the history of the clients' operations.
	Clients
	// Heartbeats is the number of heartbeats, counted by the nodes or by the proxy.
	Heartbeats
	// Peers is what nodes send each other. It goes with another kind, and is missing only in a cluster of one node.
	Peers
)

// shownBy maps each kind of evidence to the key in a system file that provides it.
var shownBy = map[Evidence]string{EventLog: "events", Leaders: "applied", Applied: "applied", Heartbeats: "heartbeat"}

// NoClients is the summary of a check that an idle run gives nothing to judge.
const NoClients = "the scenario has no clients"

// NoPeers is the same for a check of messages in a cluster of one node.
const NoPeers = "a single node sends no messages"

// Judge runs the checks, except those whose evidence is in Run.Irrelevant. Checks that have not started when the context ends return Unknown.
func Judge(ctx context.Context, run *Run, checks []Check) []Finding {
	var findings []Finding
	for _, c := range checks {
		if run.Irrelevant&c.From == 0 {
			findings = append(findings, c.Judge(ctx, run))
		}
	}
	return findings
}

// Judge runs the check.
func (c Check) Judge(ctx context.Context, run *Run) Finding {
	if err := ctx.Err(); err != nil {
		return Finding{Check: c.Name, Verdict: Unknown, Summary: "not judged: " + err.Error()}
	}
	switch lacks := shownBy[c.From&^Peers]; {
	case run.Missing&c.From == 0:
	case run.Missing&c.From == Peers:
		return Finding{Check: c.Name, Verdict: NotObserved, Summary: NoPeers}
	case run.Missing&Clients != 0:
		return Finding{Check: c.Name, Verdict: NotObserved, Summary: NoClients}
	default:
		return Finding{Check: c.Name, Verdict: NotObserved, Summary: fmt.Sprintf("no %s: the system file has no key %s", c.Needs, lacks), Lacks: lacks}
	}
	c.Property = cmp.Or(c.Property, Rows().Row(c.Name).Promise)
	r := &Result{Run: run, Observed: Observed{What: c.Needs}}
	summary := c.Examine(ctx, r)
	return r.finding(c, summary)
}

// Worst returns the worst verdict of the findings: fail, then unknown, then pass. It ignores NotObserved and Allowed, and returns
// Unknown if no other verdict is left.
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

package scenario

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"whitewater/pkg/harness/check"
	"whitewater/pkg/harness/cluster"
	"whitewater/pkg/harness/load"
	"whitewater/pkg/harness/observe"
	"whitewater/pkg/harness/record"
)

// Names of findings that come from this package, not from package check. expect_fail may list any of them except "start".
const (
	findStart    = "start"
	findTimeline = "timeline"
	findOutage   = "write-outage"
	findExit     = "node-exit"
)

// judgeTime is the time limit of the checks.
const judgeTime = 60 * time.Second

// Defaults of raftnode's flags.
const (
	defaultElectionTimeout   = 600 * time.Millisecond
	defaultHeartbeatInterval = 120 * time.Millisecond
)

// Result is the result of a run. Start and End are the times when the load began and ended. They, and the times in findings and faults,
// are CLOCK_MONOTONIC nanoseconds.
type Result struct {
	Scenario    string          `json:"scenario"`
	Notes       []string        `json:"notes,omitempty"` // the lab's notes that the scenario concerns; set by the caller
	File        string          `json:"file,omitempty"`  // set by the caller for a scenario outside the catalogue
	Settings    string          `json:"-"`               // the flags that changed the scenario, as typed; set by the caller
	Story       string          `json:"-"`               // the run in one sentence; set by the caller
	Report      string          `json:"-"`               // path of report.html; set by the caller; "": there is none
	Verdict     check.Verdict   `json:"verdict"`
	Summary     string          `json:"summary"` // one line
	Seed        uint64          `json:"seed"`
	Again       string          `json:"again"`         // the command that runs the scenario again with this seed
	Try         int             `json:"try,omitempty"` // counts from 1; all earlier tries had the verdict unknown
	Folder      string          `json:"folder"`
	Started     time.Time       `json:"started"`
	Seconds     float64         `json:"seconds"`
	Interrupted bool            `json:"interrupted,omitempty"`
	Caught      *Caught         `json:"caught,omitempty"` // with expect_fail
	Load        map[string]int  `json:"load"`             // acknowledged operations by kind
	Elections   int             `json:"elections"`
	Still       float64         `json:"still"`             // longest wait for a processor, summed over one election timeout, in seconds
	Starved     bool            `json:"starved,omitempty"` // the wait in Still was too long to judge timing
	Findings    []check.Finding `json:"findings"`
	Messages    []string        `json:"messages,omitempty"` // the last messages between nodes before the first failure
	Faults      []check.Fault   `json:"faults"`
	Leaders     []Leader        `json:"leaders,omitempty"` // every election, oldest first
	Clocks      []ClockMove     `json:"clocks,omitempty"`  // oldest first
	Clock       int64           `json:"clock"`             // CLOCK_MONOTONIC at Started
	Start       int64           `json:"start"`
	End         int64           `json:"end"`
}

// Name returns the arguments for "harness run": the scenario's name in the catalogue, or its file, and the settings.
func (r Result) Name() string {
	return cmp.Or(r.File, r.Scenario) + r.Settings
}

// Leader is a node that was elected.
type Leader struct {
	Node string `json:"node"`
	Term uint64 `json:"term"`
	Mono int64  `json:"mono"` // when; CLOCK_MONOTONIC nanoseconds
}

// Caught says how a planted bug was found.
type Caught struct {
	By    string  `json:"by"`    // name of the check that failed first
	After float64 `json:"after"` // seconds since the load began; the whole run if the finding has no time
}

// judge runs all checks. The verdict follows from their findings and those of the runner.
func (r *run) judge(ctx context.Context, interrupted bool) Result {
	r.phase("judge", 0)
	result := Result{
		Scenario: r.s.Name, Seed: r.o.Seed, Again: r.o.Again, Try: r.o.Try, Folder: r.o.Dir, Load: map[string]int{},
		Faults: r.ledger.faults(), Clocks: r.clocks, Start: r.began, End: r.ended, Interrupted: interrupted, Still: r.starvedFor.Seconds(), Starved: r.starved(),
	}
	if r.load != nil {
		for kind, c := range r.load.Stats().ByKind {
			result.Load[string(kind)] = c.OK
		}
	}
	if r.cluster != nil {
		r.findings = append(r.findings, exitFindings(r.cluster.Unexpected())...)
		if r.proxyExited {
			r.findings = append(r.findings, check.Finding{Check: "proxy-exit", Verdict: check.Unknown, Summary: "the proxy exited during the run"})
		}
		elections := r.cluster.Snapshot().Elections
		result.Elections = electionsUntil(elections, r.ended)
		for _, e := range elections {
			result.Leaders = append(result.Leaders, Leader{Node: e.Node, Term: e.Term, Mono: e.Mono})
		}
	}
	if result.Interrupted {
		result.Verdict, result.Summary, result.Findings = check.Unknown, "interrupted", r.findings
		return result
	}
	var judged []check.Finding
	if r.served {
		judgeCtx, cancel := context.WithTimeout(ctx, judgeTime)
		defer cancel()
		judged = check.Judge(judgeCtx, r.evidence())
		r.judgeElections(result.Elections)
		r.judgeTransfers()
	}
	result.Findings = append(judged, r.findings...)
	var err error
	if result.Messages, err = r.messagesBefore(result.Findings); err != nil {
		r.log.Warn("no messages", "err", err)
	}
	r.excuse(result.Findings)
	r.conclude(&result)
	if r.o.Try > 1 {
		result.Summary += fmt.Sprintf(", on try %d", r.o.Try)
	}
	return result
}

// exitFindings returns a finding for each node whose process has exited although no step ended it. It ignores exits after a disk error,
// because a node is allowed to stop then.
func exitFindings(exits []cluster.Exit) []check.Finding {
	var all []check.Finding
	for _, e := range exits {
		i := slices.IndexFunc(all, func(f check.Finding) bool { return f.Node == e.Node })
		switch {
		case e.DiskFailed:
		case i >= 0:
			all[i].Later = append(all[i].Later, e.Mono)
			all[i].Evidence = append(all[i].Evidence, "and again after a restart: "+e.How)
		default:
			all = append(all, check.Finding{
				Check: findExit, Verdict: check.Fail, Node: e.Node, When: e.Mono,
				Summary: fmt.Sprintf("%s exited by itself: %s", e.Node, e.How),
			})
		}
	}
	return all
}

// judgeElections compares the number of elections with what the file expects.
func (r *run) judgeElections(elections int) {
	b := r.s.Expect.Elections
	if b == nil {
		return
	}
	later := elections - 1
	f := check.Finding{Check: "elections", Verdict: check.Pass, Summary: fmt.Sprintf("%d leaders elected after the first one", later)}
	if later < b.Min {
		f.Verdict, f.Summary = check.Unknown, fmt.Sprintf("%s, at least %d expected", f.Summary, b.Min)
	}
	if b.Max != nil && later > *b.Max {
		f.Verdict, f.Summary = check.Fail, fmt.Sprintf("%s, at most %d expected", f.Summary, *b.Max)
	}
	r.findings = append(r.findings, f)
}

// electionsUntil counts the elections up to the end of the load. Later ones do not count, because stopping the nodes can cause an
// election.
func electionsUntil(elections []cluster.Election, ended int64) int {
	count := 0
	for _, e := range elections {
		if e.Mono <= ended {
			count++
		}
	}
	return count
}

// evidence returns the run as package check needs it.
func (r *run) evidence() *check.Run {
	e := &check.Run{
		Missing:         r.missingEvidence(),
		Nodes:           r.nodes(hasRun),
		ElectionTimeout: r.electionTimeout(), HeartbeatInterval: r.flag("heartbeat-interval", defaultHeartbeatInterval),
		History: r.load.History(), Events: map[string][]observe.Event{}, Samples: r.scraper.Samples(),
		Faults: r.ledger.faults(), Start: r.began, End: r.ended, Logs: r.logs, Witness: r.witness,
		Expect:        check.Expectations{MinOK: map[load.Kind]int{}},
		Visualization: filepath.Join(r.o.Dir, "linearizability.html"),
	}
	e.Proxy = e.Samples[proxyName]
	delete(e.Samples, proxyName)
	if silent(e.Proxy) {
		e.Faults = r.withoutHits(e.Faults)
	}
	for _, kind := range r.kinds {
		if least := r.s.Expect.OK[string(kind)]; least > 0 {
			e.Expect.MinOK[kind] = least
		}
	}
	for _, n := range e.Nodes {
		log := r.cluster.EventLog(n)
		if log == "" {
			continue
		}
		events, err := observe.ReadEvents(log)
		if err != nil {
			r.addFinding("event-log", check.Unknown, fmt.Errorf("%s: %w", n, err))
		}
		e.Events[n] = events
	}
	return e
}

// noteHeartbeats is the number of the lab's note on the rate of heartbeats.
const noteHeartbeats = 5

// missingEvidence returns the kinds of evidence that this run cannot give to the checks.
func (r *run) missingEvidence() check.Evidence {
	missing := check.Evidence(0)
	if r.s.Load.Off {
		missing = check.Raftnode | check.Clients | check.Applied
	}
	if r.o.System.IsRaftnode() {
		return missing
	}
	missing |= check.Raftnode
	if r.o.System.Applied == "" {
		missing |= check.Applied | check.Leaders
	}
	// Check the heartbeat rate only in scenarios about heartbeats. Otherwise a system that sends too many would fail every scenario.
	if r.o.System.Heartbeat.Method == "" || !slices.Contains(r.s.Notes, noteHeartbeats) {
		missing |= check.Heartbeats
	}
	return missing
}

// flag returns the duration that the scenario gives to a flag of raftnode, or the default.
func (r *run) flag(name string, def time.Duration) time.Duration {
	if d, err := time.ParseDuration(r.s.Cluster.Flags[name]); err == nil {
		return d
	}
	return def
}

// conclude draws the verdict from the findings.
func (r *run) conclude(result *Result) {
	if r.s.ExpectFail != nil {
		r.concludePlantedBug(result)
		return
	}
	result.Verdict = check.Worst(result.Findings)
	var words []string
	if result.Verdict == check.Pass {
		stats := r.load.Stats()
		for _, k := range slices.Concat(load.Kinds(), load.KeylessKinds()) {
			if c := stats.ByKind[k]; c.OK > 0 {
				words = append(words, fmt.Sprintf("%s %d", k, c.OK))
			}
		}
		result.Summary = strings.Join(words, ", ")
		if r.o.System.ShowsLeader() {
			result.Summary = strings.TrimPrefix(fmt.Sprintf("%s; %d elections", result.Summary, result.Elections), "; ")
		}
		return
	}
	for _, f := range result.Findings {
		if f.Verdict == result.Verdict {
			words = append(words, f.Check+": "+f.Summary)
		}
	}
	result.Summary = strings.Join(words, "; ")
}

// write writes the result, the faults, the nodes' final logs and the report of the witness to the folder.
func (r *run) write(result Result) error {
	for name, v := range map[string]any{"result.json": result, "logs.json": r.logs, "witness.json": r.witness} {
		text, err := json.MarshalIndent(v, "", "  ")
		if err != nil {
			return fmt.Errorf("write %s: %w", name, err)
		}
		if err := os.WriteFile(filepath.Join(r.o.Dir, name), append(text, '\n'), 0o644); err != nil {
			return err
		}
	}
	file, err := os.Create(filepath.Join(r.o.Dir, "faults.jsonl"))
	if err != nil {
		return err
	}
	lines := record.NewWriter(file)
	var errs []error
	for _, f := range result.Faults {
		errs = append(errs, lines.Write(f))
	}
	return errors.Join(append(errs, file.Close())...)
}

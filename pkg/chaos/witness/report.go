package witness

import (
	"encoding/json"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"whitewater/pkg/wire"
)

// Report is what a Witness has seen since its start, or since the last Clear.
type Report struct {
	Since       time.Time             `json:"since"`
	Mono        int64                 `json:"mono"`         // when this was written, CLOCK_MONOTONIC ns
	Ignored     map[string]uint64     `json:"ignored"`      // messages that were not checked, by reason
	NotCompared map[string]uint64     `json:"not_compared"` // comparisons with earlier messages that were skipped, by subject
	Compared    uint64                `json:"entries_compared"`
	Links       map[string]LinkReport `json:"links"`
	Violations  map[string]uint64     `json:"violations"` // by rule
	Findings    []Finding             `json:"findings"`   // the first ones of each rule
	Clusters    []ClusterReport       `json:"clusters"`
}

// LinkReport counts the messages of one link. A window is the one-second interval that ends at a heartbeat.
type LinkReport struct {
	Requests   map[string]uint64 `json:"requests"` // by method
	Replies    map[string]uint64 `json:"replies"`
	Heartbeats uint64            `json:"heartbeats"`
	Forwarded  Forwarded         `json:"forwarded"`
	Judged     uint64            `json:"windows_judged"`
	Excluded   uint64            `json:"windows_excluded"` // windows not checked, because the proxy was suspended or did not read
	Most       int64             `json:"most_in_a_second"`
}

// Forwarded counts the requests and heartbeats that the proxy began to write to the link's target, including copies.
type Forwarded struct {
	Requests   map[string]uint64 `json:"requests"`
	Heartbeats uint64            `json:"heartbeats"`
}

// ClusterReport describes one cluster.
type ClusterReport struct {
	ID      string         `json:"id"`
	Nodes   []NodeReport   `json:"nodes"`
	Leaders []LeaderReport `json:"leaders"` // the leaders of the latest terms
	Votes   []VoteReport   `json:"votes"`   // the votes in the latest terms
	Entries int            `json:"entries"` // number of log entries that the witness remembers
}

// NodeReport is a member with one data directory.
type NodeReport struct {
	Name      string `json:"name"`
	Directory string `json:"directory"`
	Term      uint64 `json:"term"` // the highest term that the node has sent
}

// LeaderReport is the leader of a term.
type LeaderReport struct {
	Term   uint64 `json:"term"`
	Leader string `json:"leader"`
	Mono   int64  `json:"mono"` // first seen, CLOCK_MONOTONIC ns
}

// VoteReport is a node's vote in a term.
type VoteReport struct {
	Term      uint64 `json:"term"`
	Node      string `json:"node"`
	Directory string `json:"directory"`
	Candidate string `json:"candidate"`
	Own       bool   `json:"own,omitempty"` // the node voted for itself
	Mono      int64  `json:"mono"`
}

// Report returns what the witness has seen.
func (w *Witness) Report() Report {
	w.mu.Lock()
	defer w.mu.Unlock()
	r := w.counted()
	r.Since, r.Mono, r.Clusters = w.since, monotonic(time.Now()), []ClusterReport{}
	for _, c := range slices.SortedFunc(maps.Values(w.clusters), func(a, b *cluster) int { return strings.Compare(a.id, b.id) }) {
		r.Clusters = append(r.Clusters, c.report())
	}
	return r
}

// counted returns a partial report: the counters, which the metrics also show, and the findings.
func (w *Witness) counted() Report {
	r := Report{Ignored: map[string]uint64{}, NotCompared: map[string]uint64{}, Compared: w.counts.compared.Load(), Links: w.counts.report()}
	for why, name := range ignoredNames() {
		r.Ignored[name] = w.counts.ignored[why].Load()
	}
	for what, name := range skippedNames() {
		r.NotCompared[name] = w.counts.skipped[what].Load()
	}
	r.Findings, r.Violations = w.findings.state()
	return r
}

func (c *counts) report() map[string]LinkReport {
	c.mu.Lock()
	defer c.mu.Unlock()
	all := make(map[string]LinkReport)
	for name, l := range c.links {
		all[name] = l.report()
	}
	return all
}

func (l *linkCounts) report() LinkReport {
	r := LinkReport{
		Requests: map[string]uint64{}, Replies: map[string]uint64{},
		Heartbeats: l.heartbeats.Load(), Judged: l.judged.Load(), Excluded: l.excluded.Load(), Most: l.most.Load(),
	}
	r.Forwarded = Forwarded{Requests: map[string]uint64{}, Heartbeats: l.heartbeatsForwarded.Load()}
	for m, name := range methodNames() {
		r.Requests[name], r.Replies[name] = l.frames[wire.Request][m].Load(), l.frames[wire.Response][m].Load()
		r.Forwarded.Requests[name] = l.forwarded[m].Load()
	}
	return r
}

func (c *cluster) report() ClusterReport {
	c.mu.Lock()
	defer c.mu.Unlock()
	r := ClusterReport{ID: c.id, Nodes: []NodeReport{}, Leaders: []LeaderReport{}, Votes: []VoteReport{}, Entries: len(c.entries.ring)}
	for _, n := range c.sorted() {
		r.Nodes = append(r.Nodes, NodeReport{Name: n.name, Directory: n.directory, Term: n.term})
		for _, b := range n.votes.byTerm {
			r.Votes = append(r.Votes, VoteReport{
				Term: b.term, Node: n.name, Directory: n.directory, Candidate: b.candidate, Own: b.own, Mono: monotonic(b.by.at),
			})
		}
	}
	for _, l := range c.leaders.byTerm {
		r.Leaders = append(r.Leaders, LeaderReport{Term: l.term, Leader: l.leader, Mono: monotonic(l.by.at)})
	}
	return r
}

// ServeHTTP answers GET with the report. DELETE calls Clear.
func (w *Witness) ServeHTTP(answer http.ResponseWriter, r *http.Request) {
	switch r.Method {
	case http.MethodGet:
		answer.Header().Set("Content-Type", "application/json")
		encoder := json.NewEncoder(answer)
		encoder.SetEscapeHTML(false)
		_ = encoder.Encode(w.Report()) // fails only if the client is gone
	case http.MethodDelete:
		w.Clear()
		answer.WriteHeader(http.StatusNoContent)
	default:
		answer.WriteHeader(http.StatusMethodNotAllowed)
	}
}

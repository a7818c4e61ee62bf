package node

import (
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"time"
)

// page writes metrics in Prometheus's text format.
type page struct {
	w     io.Writer
	names []string // the metrics that the request asks for; empty: all
}

// series is one line of a metric.
type series struct {
	suffix string // what follows the metric's name, such as its labels
	value  float64
}

func count(n int) series             { return series{value: float64(n)} }
func seconds(d time.Duration) series { return series{value: d.Seconds()} }

func oneIf(condition bool) series {
	if condition {
		return count(1)
	}
	return count(0)
}

// with returns the series with labels, which are given as for fmt.Sprintf.
func (s series) with(labels string, args ...any) series {
	s.suffix = "{" + fmt.Sprintf(labels, args...) + "}"
	return s
}

func (p page) gauge(name, help string, all ...series)   { p.write("gauge", name, help, all...) }
func (p page) counter(name, help string, all ...series) { p.write("counter", name, help, all...) }

func (p page) write(kind, name, help string, all ...series) {
	if len(p.names) > 0 && !slices.Contains(p.names, name) {
		return
	}
	fmt.Fprintf(p.w, "# HELP %[1]s %[2]s\n# TYPE %[1]s %[3]s\n", name, help, kind)
	for _, s := range all {
		fmt.Fprintf(p.w, "%s%s %s\n", name, s.suffix, strconv.FormatFloat(s.value, 'f', -1, 64))
	}
}

// metrics serves those of raftnode's metrics (docs/raftnode/metrics.md) that can be known from outside of Raft.
func (s *service) metrics(w http.ResponseWriter, r *http.Request) {
	now := s.traffic.leadership.poll(s.raft)
	sent, received := s.traffic.counts()
	age := time.Since(s.started)
	applied := count(s.applied())

	w.Header().Set("Content-Type", "text/plain; version=0.0.4")
	p := page{w: w, names: r.URL.Query()["name[]"]}
	p.gauge("process_start_time_seconds", "Start of the process, in seconds since 1970.", series{value: float64(s.started.UnixMilli()) / 1e3})
	p.gauge("raft_monotonic_seconds", "Time since the process started.", seconds(age))
	p.gauge("raft_commit_index", "Index of the last entry that Raft has delivered.", applied)
	p.gauge("raft_applied_index", "Index of the last entry that was applied.", applied)
	p.role(now)
	p.elections(now)
	if s.traffic.seesTerms {
		p.knownLeader(now, s.members)
	}
	if s.traffic.seesEntries {
		p.heartbeats(sent, received)
	}
}

func (p page) role(now standing) {
	var roles []series
	for _, role := range []string{roleCandidate, roleFollower, roleLeader} {
		roles = append(roles, oneIf(role == now.role).with("role=%q", role))
	}
	p.gauge("raft_role", "1 for the node's present role, else 0.", roles...)
	p.gauge("raft_is_leader", "1 if GetState says that this node leads.", oneIf(now.role == roleLeader))
	p.gauge("raft_term", "The term that GetState returns.", count(now.term))
	p.counter("raft_stepdowns_total", "How often this node stopped leading.",
		count(now.higherTermStepDowns).with(`reason="higher_term"`),
		count(now.otherStepDowns).with(`reason="other"`))
}

func (p page) elections(now standing) {
	p.gauge("raft_last_won_term", "Term of the last election that this node won since its start; 0: none.", count(now.lastWon))
	p.counter("raft_elections_started_total", "Elections started.", count(now.started).with(`kind="vote",reason="timeout"`))
	p.counter("raft_elections_finished_total", "Elections ended.",
		count(now.superseded).with(`kind="vote",outcome="superseded"`),
		count(now.timedOut).with(`kind="vote",outcome="timed_out"`),
		count(now.won).with(`kind="vote",outcome="won"`))
	p.write("histogram", "raft_election_duration_seconds", "Time from the first RequestVote of an election to winning it.",
		series{`_bucket{le="+Inf"}`, float64(now.timedWins)},
		series{"_sum", now.timeToWin.Seconds()},
		series{"_count", float64(now.timedWins)})
}

func (p page) knownLeader(now standing, members []string) {
	var leaders []series
	for _, member := range members {
		leaders = append(leaders, oneIf(member == now.leader).with("leader=%q", member))
	}
	p.gauge("raft_known_leader", "1 for the member that leads according to this node, else 0.", leaders...)
	p.counter("raft_leader_changes_total", "Changes of the known leader.", count(now.leaderChanges))
	p.counter("raft_leaderless_seconds_total", "Time without a known leader.", seconds(now.timeWithoutLeader()))
	if age, isKnown := now.contactAge(); isKnown {
		p.gauge("raft_leader_contact_age_seconds", "Time since the last request of a leader; 0 on the leader.", seconds(age))
	}
}

func (p page) heartbeats(sent map[string]heartbeats, received int) {
	var totals, peaks []series
	for _, peer := range slices.Sorted(maps.Keys(sent)) {
		totals = append(totals, count(sent[peer].total).with("peer=%q", peer))
		peaks = append(peaks, count(sent[peer].peak).with("peer=%q", peer))
	}
	p.counter("raft_heartbeats_sent_total", "Heartbeats (AppendEntries without entries) sent.", totals...)
	p.gauge("raft_heartbeats_per_second_max", "Most heartbeats to the peer within one second since the start.", peaks...)
	p.counter("raft_heartbeats_received_total", "Heartbeats received.", count(received))
}

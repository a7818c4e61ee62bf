package sweep

import (
	"slices"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/report/view"
	"whitewater/pkg/harness/load"
)

// Point is a run of a scenario with one combination of values.
type Point struct {
	Scenario string
	Values   []string // in the order of the settings
	Verdict  check.Verdict
	Summary  string    // why the verdict is not "pass"
	Measured *Measured // nil: the run did not take place
	Link     string    // link to its report; "": there is none
}

// Measured is what users of a cluster notice.
type Measured struct {
	Elections  int           // leaders elected while clients were active, after the first one
	Leaderless time.Duration // from the last commit under a leader to the election of the next, summed up
	Median     time.Duration // latency of acknowledged writes, measured from each write's scheduled start
	P99        time.Duration

	Heartbeats int // the most that a node sent to one peer in a second; 0: not known
}

// Measure computes the numbers for a run from the clients' operations. The clients must write continuously, because all time without
// commits before an election is counted.
func Measure(run *view.Run, operations []load.Operation) *Measured {
	m := Measured{Heartbeats: run.Figures.HeartbeatPeak}
	var commits []time.Duration
	for _, n := range run.Nodes {
		for _, p := range n.Commit {
			if p.Value >= 0 {
				commits = append(commits, p.At)
			}
		}
	}
	slices.Sort(commits)
	for i, won := range run.Elections {
		if i == 0 || won.At <= 0 || won.At > run.End {
			continue
		}
		m.Elections++
		last := run.Elections[i-1].At // if the previous leader committed nothing, all its time counts as leaderless
		if next, _ := slices.BinarySearch(commits, won.At); next > 0 {
			last = max(last, commits[next-1])
		}
		m.Leaderless += won.At - last
	}
	var writes []time.Duration
	for _, op := range operations {
		if op.Kind.Write() && op.Outcome == load.OK {
			due := op.Call
			if op.Intended != 0 {
				due = op.Intended
			}
			writes = append(writes, time.Duration(op.Return-due))
		}
	}
	slices.Sort(writes)
	if n := len(writes); n > 0 {
		m.Median, m.P99 = writes[n/2], writes[n*99/100]
	}
	return &m
}

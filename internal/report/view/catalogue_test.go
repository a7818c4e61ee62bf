package view

import (
	"flag"
	"path/filepath"
	"slices"
	"testing"

	"whitewater/internal/evidence/observe"
	"whitewater/internal/runfolder"
)

var runs = flag.String("runs", "", "the folder of a make cluster-test, as an absolute path")

// TestCatalogue_HeartbeatsRunWhereNodesLed compares the chart of each real run with the roles in the nodes' event logs.
func TestCatalogue_HeartbeatsRunWhereNodesLed(t *testing.T) {
	if *runs == "" {
		t.Skip("only with the flag -runs: make cluster-test-output")
	}
	paths, err := filepath.Glob(filepath.Join(*runs, "*", runfolder.ResultFile))
	if err != nil || len(paths) == 0 {
		t.Fatalf("%s has no runs: %v", *runs, err)
	}
	for _, path := range paths {
		dir := filepath.Dir(path)
		t.Run(filepath.Base(dir), func(t *testing.T) {
			t.Parallel()
			_, result, err := open(dir)
			if err != nil {
				t.Fatal(err)
			}
			if result.HeartbeatPeak == 0 {
				t.Skip("no node has counted a heartbeat")
			}
			run, err := Read(dir)
			if err != nil {
				t.Fatal(err)
			}
			if run.Heartbeats.Peak != result.HeartbeatPeak {
				t.Errorf("the chart has the peak %d, and the page %d", run.Heartbeats.Peak, result.HeartbeatPeak)
			}
			for _, n := range run.Nodes {
				checkHeartbeatsOf(t, n, run.Heartbeats, result)
			}
		})
	}
}

func checkHeartbeatsOf(t *testing.T, n Node, chart *Heartbeats, result runfolder.Result) {
	t.Helper()
	var asLeader []Range
	for _, span := range n.Spans {
		if span.Role == observe.RoleLeader {
			asLeader = append(asLeader, Range{span.From, span.To})
		}
	}
	drawn := unionOf(slices.Concat(timesOf(chart.Counts[n.ID]), timesOf(chart.Rates[n.ID])))
	if stray := drawn.without(unionOf(asLeader)); len(stray) > 0 {
		t.Errorf("%s has a line during %v, but led only during %v", n.ID, stray, asLeader)
	}
	for _, p := range chart.Peaks[n.ID] {
		if !slices.ContainsFunc(asLeader, func(r Range) bool { return r.From <= p.At && p.At <= r.To }) {
			t.Errorf("%s has its peak at %v, but led only during %v", n.ID, p.At, asLeader)
		}
	}
	clock := reader{result: result}
	for _, reign := range result.Reigns {
		during := Range{clock.since(reign.From), clock.since(reign.To)}
		if reign.Node == n.ID && during.From < during.To && len(drawn.within(during)) == 0 {
			t.Errorf("%s led in term %d during %v, but has a line only during %v", n.ID, reign.Term, during, drawn)
		}
	}
}

// timesOf returns the times in which a line is drawn.
func timesOf(line []Point) (times []Range) {
	for i, p := range line {
		until := forever
		if i+1 < len(line) {
			until = line[i+1].At
		}
		if p.Value >= 0 {
			times = append(times, Range{p.At, until})
		}
	}
	return times
}

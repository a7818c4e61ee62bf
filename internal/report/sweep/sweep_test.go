package sweep

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"whitewater/internal/check"
	"whitewater/internal/report/view"
	"whitewater/pkg/harness/load"
)

func TestParse(t *testing.T) {
	settings, err := Parse([]string{"heartbeat-interval=50ms,80ms", "pre-vote=false"})
	if err != nil {
		t.Fatal(err)
	}
	want := []Setting{{"heartbeat-interval", []string{"50ms", "80ms"}}, {"pre-vote", []string{"false"}}}
	if diff := cmp.Diff(want, settings); diff != "" {
		t.Error(diff)
	}
	for _, c := range []struct{ args, problem string }{
		{"heartbeat-interval", "write a flag of raftnode and its values"},
		{"=50ms", "write a flag"},
		{"a=1,,2", "write a flag"},
		{"a=1 a=2", "a is given twice"},
		{"a=1,2,1", "the value 1 is given twice"},
	} {
		if _, err := Parse(strings.Fields(c.args)); err == nil || !strings.Contains(err.Error(), c.problem) {
			t.Errorf("%s: got %v, want %q", c.args, err, c.problem)
		}
	}
}

func TestCombinations(t *testing.T) {
	got := Combinations([]Setting{{"a", []string{"1", "2"}}, {"b", []string{"x", "y"}}})
	if diff := cmp.Diff([][]string{{"1", "x"}, {"1", "y"}, {"2", "x"}, {"2", "y"}}, got); diff != "" {
		t.Error(diff)
	}
	if got := Combinations(nil); len(got) != 1 || len(got[0]) != 0 {
		t.Errorf("without settings: got %v, want one empty combination", got)
	}
}

// TestMeasure: n1 leads, commits for the last time at 400 ms, and is replaced at 1000 ms. n2 commits nothing and is replaced at 1200 ms.
func TestMeasure(t *testing.T) {
	const ms = time.Millisecond
	run := &view.Run{
		End:       2000 * ms,
		Elections: []view.Election{{At: -100 * ms, Node: "n1"}, {At: 1000 * ms, Node: "n2"}, {At: 1200 * ms, Node: "n3"}, {At: 2100 * ms, Node: "n1"}},
		Nodes: []view.Node{
			{Commit: []view.Point{{At: 100 * ms, Value: 1}, {At: 390 * ms, Value: 2}, {At: 900 * ms, Value: -1}}},
			{Commit: []view.Point{{At: 400 * ms, Value: 2}, {At: 1300 * ms, Value: 3}}},
		},
	}
	var operations []load.Operation
	for i := range 100 {
		call := int64(i) * int64(time.Second)
		operations = append(operations, load.Operation{Kind: load.Put, Outcome: load.OK, Call: call, Return: call + int64(i+1)*int64(ms)})
	}
	operations[99].Intended = operations[99].Call - int64(time.Second) // it waited for a client
	operations = append(
		operations,
		load.Operation{Kind: load.Get, Outcome: load.OK, Return: int64(time.Hour)},
		load.Operation{Kind: load.Put, Outcome: load.Unknown, Return: load.Forever},
	)
	run.Figures.HeartbeatPeak = 9
	want := &Measured{Heartbeats: 9, Elections: 2, Leaderless: 800 * ms, Median: 51 * ms, P99: 1100 * ms}
	if diff := cmp.Diff(want, Measure(run, operations)); diff != "" {
		t.Error(diff)
	}
}

func TestWriteTable(t *testing.T) {
	var text strings.Builder
	err := WriteTable(&text, []Setting{{"heartbeat-interval", nil}}, []Point{
		{Scenario: "steady", Values: []string{"50ms"}, Verdict: check.Fail, Summary: "too many heartbeats", Measured: &Measured{2, 1500 * time.Millisecond, 4200 * time.Microsecond, 120 * time.Millisecond, 19}},
		{Scenario: "steady", Values: []string{"9s"}, Verdict: check.Unknown, Summary: "not run"},
	})
	if err != nil {
		t.Fatal(err)
	}
	want := `scenario  heartbeat-interval  heartbeats  elections  no commits  write p50  write p99  verdict
steady    50ms                19/s        2          1.5 s       4.2 ms     120 ms     fail: too many heartbeats
steady    9s                  -           -          -           -          -          unknown: not run
`
	if diff := cmp.Diff(want, text.String()); diff != "" {
		t.Error(diff)
	}
}

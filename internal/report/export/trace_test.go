package export

import (
	"bytes"
	"encoding/json"
	"slices"
	"testing"
	"time"

	"whitewater/internal/report/view"
	"whitewater/pkg/harness/load"
)

// parsed is a trace as a viewer reads it.
type parsed struct {
	TraceEvents []traceEvent `json:"traceEvents"`

	groups, tracks map[int]string
}

func trace(t *testing.T, run *view.Run) parsed {
	t.Helper()
	var b bytes.Buffer
	if err := WriteTrace(&b, run); err != nil {
		t.Fatal(err)
	}
	p := parsed{groups: map[int]string{}, tracks: map[int]string{}}
	if err := json.Unmarshal(b.Bytes(), &p); err != nil {
		t.Fatalf("%v:\n%s", err, b.Bytes())
	}
	for _, e := range p.TraceEvents {
		name, _ := e.Arguments["name"].(string)
		switch e.Name {
		case "process_name":
			p.groups[e.Process] = name
		case "thread_name":
			if p.tracks[e.Thread] != "" {
				t.Errorf("two tracks have the number %d", e.Thread)
			}
			p.tracks[e.Thread] = name
		}
	}
	return p
}

// find returns the event of a track, and fails the test if there is none.
func (p parsed) find(t *testing.T, group, track, phase, name string) traceEvent {
	t.Helper()
	i := slices.IndexFunc(p.TraceEvents, func(e traceEvent) bool {
		return p.groups[e.Process] == group && p.tracks[e.Thread] == track && e.Phase == phase && e.Name == name
	})
	if i < 0 {
		t.Fatalf("%s / %s has no %q", group, track, name)
	}
	return p.TraceEvents[i]
}

func TestWriteTrace(t *testing.T) {
	const ms = time.Millisecond
	run := &view.Run{
		Scenario: "cut", End: 100 * ms,
		Faults:    []view.Fault{{Name: "f", Text: "n1 was paused", From: 10 * ms, To: 30 * ms}, {Name: "g", Text: "n2 was paused", From: 20 * ms, To: 40 * ms}},
		Elections: []view.Election{{At: -5 * ms, Node: "n1", Term: 1}},
		Nodes: []view.Node{
			{ID: "n1", Spans: []view.Span{{From: -20 * ms, To: -5 * ms, Role: "candidate", Term: 1}, {From: -5 * ms, To: 100 * ms, Role: "leader", Term: 1}}},
			{ID: "n2", Commit: []view.Point{{At: 7 * ms, Value: 3}, {At: 8 * ms, Value: -1}}},
		},
		Messages: []view.Message{
			{At: 5 * ms, From: "n1", To: "n2", Method: "AppendEntries", Call: "1", Delay: 2 * ms},
			{At: 6 * ms, From: "n1", To: "n2", Method: "AppendEntries", Call: "2", Lost: true},
			{At: 9 * ms, From: "n2", To: "n1", Method: "AppendEntries", Call: "1", Reply: true, Fields: map[string]any{"Success": true}},
		},
		Operations: []view.Operation{
			{ID: 1, Client: "c1.1", Kind: load.Put, Key: "r1", Input: "x", Call: 1 * ms, Return: 50 * ms, Outcome: load.Unknown},
			{ID: 2, Client: "c1.2", Kind: load.Get, Key: "r1", Call: 51 * ms, Return: 52 * ms, Outcome: load.OK},
		},
	}
	p := trace(t, run)
	for _, want := range []struct {
		group, track, phase, name string
		at, lasts                 time.Duration // since the first event, which is at -20 ms
	}{
		{"cut", "faults", phaseSlice, "n1 was paused", 30 * ms, 20 * ms},
		{"cut", "faults (2)", phaseSlice, "n2 was paused", 40 * ms, 20 * ms},
		{"cut", "elections", phaseInstant, "n1 leads term 1", 15 * ms, 0},
		{"n1", "role", phaseSlice, "candidate, term 1", 0, 15 * ms},
		{"n1", "role", phaseSlice, "leader, term 1", 15 * ms, 105 * ms},
		{"n2", "", phaseCounter, "commit index", 27 * ms, 0},
		{"n1", "requests to n2", phaseSlice, "AppendEntries", 25 * ms, 4 * ms},
		{"n2", "requests from n1", phaseSlice, "AppendEntries", 27 * ms, 2 * ms},
		{"n1", "requests to n2 (2)", phaseSlice, "AppendEntries", 26 * ms, minSlice},
		{"clients", "c1", phaseSlice, "put r1: unknown", 21 * ms, 49 * ms},
		{"clients", "c1", phaseSlice, "get r1", 71 * ms, 1 * ms},
	} {
		e := p.find(t, want.group, want.track, want.phase, want.name)
		lasts := 0.0
		if e.Duration != nil {
			lasts = *e.Duration
		}
		if e.Time != microseconds(want.at) || lasts != microseconds(want.lasts) {
			t.Errorf("%s %q is at %v µs for %v µs, want %v for %v", want.track, want.name, e.Time, lasts, want.at, want.lasts)
		}
	}
	from, to := p.find(t, "n1", "requests to n2", phaseFlowBegin, "message"), p.find(t, "n2", "requests from n1", phaseFlowEnd, "message")
	if from.ID != to.ID || from.Time != 25000 || to.Time != 27000 {
		t.Errorf("the arrow of the message leads from %+v to %+v", from, to)
	}
	if n := len(slices.DeleteFunc(p.TraceEvents, func(e traceEvent) bool { return e.Phase != phaseFlowBegin })); n != 1 {
		t.Errorf("%d messages arrived, want 1: the other was lost", n)
	}
}

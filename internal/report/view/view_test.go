package view

import (
	"encoding/json"
	"errors"
	"flag"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"

	"whitewater/internal/check"
	"whitewater/internal/evidence/observe"
)

var update = flag.Bool("update", false, "rewrite the golden file")

// TestRead reads a small run: its only leader acknowledges two writes, and the second is lost with the power.
func TestRead(t *testing.T) {
	run, err := Read("testdata/lost-write")
	if err != nil {
		t.Fatal(err)
	}
	got, err := json.MarshalIndent(run, "", "  ")
	if err != nil {
		t.Fatal(err)
	}
	golden := "testdata/lost-write.json"
	if *update {
		if err := os.WriteFile(golden, append(got, '\n'), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(golden)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(string(want), string(got)+"\n"); diff != "" {
		t.Errorf("%s differs (-want +got; -update rewrites it):\n%s", golden, diff)
	}
}

// TestRead_MeasuresTheWriteGapOfAnOldRun reads a result that was written before the figure existed.
func TestRead_MeasuresTheWriteGapOfAnOldRun(t *testing.T) {
	run, err := Read("testdata/lost-write")
	if err != nil {
		t.Fatal(err)
	}
	var slowest time.Duration // its writes follow each other, and all are acknowledged
	for _, op := range run.Operations {
		if op.Kind.Write() {
			slowest = max(slowest, op.Return-op.Call)
		}
	}
	if got := run.Figures.WriteGap; got == 0 || got != slowest {
		t.Errorf("the longest time without a write is %v, want %v", got, slowest)
	}
}

func TestRead_WithoutResult(t *testing.T) {
	if _, err := Read(t.TempDir()); !errors.Is(err, ErrNoRun) {
		t.Errorf("error %v, want %v", err, ErrNoRun)
	}
}

// TestRead_Missing: a run without anything but a result is read, and says what is missing.
func TestRead_Missing(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "result.json"), []byte(`{"scenario":"x","verdict":"unknown","summary":"interrupted"}`), 0o600); err != nil {
		t.Fatal(err)
	}
	run, err := Read(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"scenario file", "clients", "events", "logs"} {
		if !slices.ContainsFunc(run.Missing, func(s string) bool { return strings.Contains(s, want) }) {
			t.Errorf("nothing says that the %s are missing: %q", want, run.Missing)
		}
	}
	if run.Story != "This run proves nothing: interrupted." {
		t.Errorf("story %q", run.Story)
	}
}

// TestStory_CauseFirst: of the reasons for an unknown verdict, the story names the one that explains the others.
func TestStory_CauseFirst(t *testing.T) {
	dir := t.TempDir()
	const result = `{"scenario":"x","verdict":"unknown","summary":"load: no hits; timeline: late; link-faults: a way past the proxy","findings":[
		{"check":"load","verdict":"unknown","summary":"no hits"}, {"check":"timeline","verdict":"unknown","summary":"late"},
		{"check":"link-faults","verdict":"unknown","summary":"a way past the proxy"}]}`
	if err := os.WriteFile(filepath.Join(dir, "result.json"), []byte(result), 0o600); err != nil {
		t.Fatal(err)
	}
	run, err := Read(dir)
	if err != nil {
		t.Fatal(err)
	}
	if run.Story != "This run proves nothing: link-faults: a way past the proxy." {
		t.Errorf("story %q", run.Story)
	}
}

// TestStory_ForgottenEntries: a node lost entries that no client had an answer for.
func TestStory_ForgottenEntries(t *testing.T) {
	run, err := Read("testdata/forgotten-entries")
	if err != nil {
		t.Fatal(err)
	}
	if want := "n1 came back at 0.7 s without 2 log entries that it had reported to be on its disk, after n1 was killed at 0.5 s."; run.Story != want {
		t.Errorf("story %q\nwant  %q", run.Story, want)
	}
}

// TestStoryOfRead_FaultAtTheAnswer: "while" is said only of a fault that was active when the answer came.
func TestStoryOfRead_FaultAtTheAnswer(t *testing.T) {
	tell := narrator{run: &Run{Faults: []Fault{
		{Kind: check.FaultPause, Nodes: []string{"n2"}, From: time.Second, To: 5 * time.Second},
		{Kind: check.FaultPower, Nodes: []string{"n1"}, From: 2 * time.Second, To: 3 * time.Second},
		{Kind: check.FaultPower, Nodes: []string{"n1"}, From: 6 * time.Second, To: 8 * time.Second},
	}}}
	for _, c := range []struct {
		call, answer time.Duration // in seconds
		want         string
	}{
		{0, 1, ", while n2 was paused."},
		{2, 4, ", while n2 was paused."},
		{7, 9, ", after the power of n1 failed at 6.0 s."},
		{6, 7, ", after the power of n1 failed at 6.0 s."}, // n1 answers before the harness sees that it is ready
		{9, 10, "."},
	} {
		got := tell.storyOfRead(Operation{Kind: "get", Key: "a", Node: "n1", Call: c.call * time.Second, Return: c.answer * time.Second})
		if !strings.HasSuffix(got, "contradicts earlier answers"+c.want) {
			t.Errorf("%q, want it to end in %q", got, c.want)
		}
	}
}

func TestStoryOfLoss_SeveralFaults(t *testing.T) {
	tell := narrator{run: &Run{Faults: []Fault{
		{Kind: check.FaultPower, Nodes: []string{"n1"}, From: 2 * time.Second, To: 3 * time.Second},
		{Kind: check.FaultPower, Nodes: []string{"n1"}, From: 6 * time.Second, To: 8 * time.Second},
	}}}
	got := tell.storyOfLoss([]Operation{{Node: "n1", Return: time.Second}, {Node: "n1", Return: 5 * time.Second}}, 2)
	if want := "n1 acknowledged 2 writes that were gone after 2 faults. In the first, the power of n1 failed at 2.0 s."; got != want {
		t.Errorf("%q, want %q", got, want)
	}
}

func TestCutOff(t *testing.T) {
	w := faultWords{[]string{"n1", "n2", "n3"}}
	for _, c := range []struct{ links, want string }{
		{"n1>n2 n2>n1 n1>n3 n3>n1", "n1 was cut off from n2 and n3"},
		{"n1>n3 n3>n1 n2>n3 n3>n2", "n3 was cut off from n1 and n2"},
		{"n1>n2", "n1 could not make calls to n2"},
		{"", "the network was split"},
		{"n1>n2 n2>n1 n1>n3 n3>n1 n2>n3 n3>n2", "n1 was cut off from n2 and n3, and n2 from n3"},
	} {
		f := Fault{Kind: check.FaultPartition}
		for _, link := range strings.Fields(c.links) {
			from, to, _ := strings.Cut(link, ">")
			f.Links = append(f.Links, [2]string{from, to})
		}
		if got := w.happened(&f); got != c.want {
			t.Errorf("%s: %q, want %q", c.links, got, c.want)
		}
	}
}

func TestThin_KeepsEnds(t *testing.T) {
	var points []Point
	for i := range 3 * maxPoints {
		points = append(points, Point{At: time.Duration(i), Value: int64(i)})
	}
	points[7].Value, points[len(points)-1].Value = -1, -1
	got := thin(slices.Clone(points))
	if len(got) > maxPoints+5 {
		t.Errorf("%d points are left, want about %d", len(got), maxPoints)
	}
	for _, want := range []int{6, 7, len(points) - 2, len(points) - 1} {
		if !slices.Contains(got, points[want]) {
			t.Errorf("point %d is gone", want)
		}
	}
}

func TestParseLine(t *testing.T) {
	for _, c := range []struct{ text, time, level, want string }{
		{`time=2026-12-01T10:00:00.5Z level=WARN msg="a b" c=d`, "10:00:00.5", "warn", "a b c=d"},
		{`time=2026-12-01T10:00:00Z level=INFO msg=members index=2`, "10:00:00", "info", "members index=2"},
		{`{"level":"info","ts":"2026-12-01T10:00:01.25Z","msg":"x"}`, "10:00:01.25", "info", `{"level":"info","ts":"2026-12-01T10:00:01.25Z","msg":"x"}`},
		{`[2026/12/01 10:00:02.125] started`, "10:00:02.125", "", "started"},
		{"\tmain.go:12", "", "", "\tmain.go:12"},
	} {
		got := parseLine(c.text)
		stamp := ""
		if !got.time.IsZero() {
			stamp = got.time.Format("15:04:05.999")
		}
		if stamp != c.time || got.level != c.level || got.text != c.want {
			t.Errorf("%s: %q %q %q", c.text, stamp, got.level, got.text)
		}
	}
}

// TestWallClock: the clock of a node goes two hours forward at 1 s, and a day back at 2 s.
func TestWallClock(t *testing.T) {
	moves := []clockMove{{at: time.Second, by: 2 * time.Hour}, {at: 2 * time.Second, by: -24 * time.Hour}, {at: time.Minute}}
	moved, truthful := wallClock{moves: moves}, wallClock{moves: moves}
	for _, line := range []struct{ at, by time.Duration }{
		{500 * time.Millisecond, 0},
		{900 * time.Millisecond, 0},
		{1500 * time.Millisecond, 2 * time.Hour},
		{2500 * time.Millisecond, -22 * time.Hour},
		{time.Minute, -22 * time.Hour},
	} {
		if got := moved.read(line.at + line.by); got != line.at {
			t.Errorf("a line of %v is at %v", line.at, got)
		}
		if got := truthful.read(line.at); got != line.at {
			t.Errorf("a line of %v with the true time is at %v", line.at, got)
		}
	}
}

func TestNearest(t *testing.T) {
	var all []Message
	for i := range 2 * maxMessages {
		all = append(all, Message{At: time.Duration(i)})
	}
	for _, c := range []struct{ center, first int }{{0, 0}, {maxMessages, maxMessages / 2}, {2 * maxMessages, maxMessages}} {
		got := nearest(all, time.Duration(c.center))
		if len(got) != maxMessages || max(int(got[0].At)-c.first, c.first-int(got[0].At)) > 1 {
			t.Errorf("around %d: %d messages from %d on, want those from %d on", c.center, len(got), got[0].At, c.first)
		}
	}
}

func TestContradiction_ShowsOnlyWhatMatters(t *testing.T) {
	r := Run{
		Checks: []Check{{Name: "linearizability", Verdict: check.Fail, Operations: []int{4, 2}, Allowed: []string{`"x"`}}},
		Operations: []Operation{
			{ID: 1, Kind: "append", Key: "a", Input: "t1;"},
			{ID: 2, Kind: "append", Key: "a", Input: "t2;"},
			{ID: 4, Kind: "get", Key: "a", Found: true, Output: "t0;t1;t2;t3;", Outcome: "ok"},
		},
	}
	got := r.contradiction()
	if got.Unexplained != 4 || len(got.Operations) != 2 || len(got.Allowed) != 1 {
		t.Fatalf("contradiction %+v", got)
	}
	if text, want := got.Operations[1].Text(), `read a: "…t2;…"`; text != want {
		t.Errorf("text %s, want %s", text, want)
	}
}

// TestContradiction_Sources: the page can say who wrote a value that would have been right, although that write is not needed to see the
// contradiction.
func TestContradiction_Sources(t *testing.T) {
	r := Run{
		Checks: []Check{{Name: "linearizability", Verdict: check.Fail, Operations: []int{3, 1}, Allowed: []string{`"new"`, `"other"`}}},
		Operations: []Operation{
			{ID: 1, Kind: "put", Key: "a", Input: "new"},
			{ID: 2, Kind: "put", Key: "a", Input: "other"},
			{ID: 3, Kind: "get", Key: "a", Found: true, Output: "old", Outcome: "ok"},
			{ID: 4, Kind: "put", Key: "b", Input: "other"},
			{ID: 5, Kind: "put", Key: "a", Input: "old"},
		},
	}
	if got := r.contradiction().Sources; len(got) != 1 || got[0].ID != 2 {
		t.Errorf("sources %+v, want operation 2", got)
	}
}

// TestLastSeen_Minority: a lost write can be in the log of one node until the end. The text says why it is lost all the same.
func TestLastSeen_Minority(t *testing.T) {
	l, nodes := lives{events: map[string][]observe.Event{}}, []string{"n1", "n2", "n3"}
	var e observe.Event
	if err := json.Unmarshal([]byte(`{"seq":1,"inc":"a","mono":1000000000,"node":"n3","term":1,"event":"append","first":5,"last":5,"entries":[[1,11]]}`), &e); err != nil {
		t.Fatal(err)
	}
	l.events["n3"] = []observe.Event{e}
	const why = " That is not enough: the cluster keeps a write only if a majority of the nodes has it."
	if got, want := l.lastSeen(Operation{Index: 5, Term: 1}, nodes), "in the log of n3 until the end."+why; got != want {
		t.Errorf("%q, want %q", got, want)
	}
	l.result.Findings = []check.Finding{{Check: "node-exit", Node: "n3", When: 3_000_000_000}}
	if got, want := l.lastSeen(Operation{Index: 5, Term: 1}, nodes), "in the log of n3 until it stopped by itself at 3.00 s."+why; got != want {
		t.Errorf("%q, want %q", got, want)
	}
}

// FuzzParseLine: whatever a program writes to its log, the report gets valid text of a limited size.
func FuzzParseLine(f *testing.F) {
	for _, seed := range []string{
		`time=2026-01-02T03:04:05.678Z level=INFO msg="a b" term=3`, "[2026/01/02 03:04:05,678] ready",
		`{"ts":"2026-01-02T03:04:05.678+0100","level":"WARN"}`, `{"ts":[1],"time":{}}`, strings.Repeat("ü", maxLineBytes),
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if line := parseLine(text); !utf8.ValidString(line.text+line.level) || utf8.RuneCountInString(line.text) > maxLineBytes {
			t.Errorf("%q became %+v", text, line)
		}
	})
}

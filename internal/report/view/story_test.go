package view

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/load"
)

func TestStoryOfLoss_BeginsWithTheFirstFault(t *testing.T) {
	tell := narrator{run: &Run{}}
	for i := range time.Duration(3) {
		tell.run.Faults = append(tell.run.Faults, Fault{Kind: check.FaultDisk, Nodes: []string{"n1"}, From: (3*i + 1) * time.Second, To: (3*i + 3) * time.Second})
	}
	for times, want := range map[[2]time.Duration]string{
		{2, 8}:  "the first at 2.0 s, while the disk of n1 was faulty.",
		{0, 10}: "the first at 0.0 s, before the disk of n1 became faulty at 1.0 s.",
		{0, 8}:  "after 3 faults. In the first, the disk of n1 became faulty at 1.0 s.",
	} {
		if got := tell.storyOfLoss([]Operation{{Node: "n1", Return: times[0] * time.Second}, {Node: "n1", Return: times[1] * time.Second}}, 2); !strings.HasSuffix(got, want) {
			t.Errorf("%q, want it to end in %q", got, want)
		}
	}
}

func TestEnding_WhileAnotherCutLasts(t *testing.T) {
	tell := narrator{words: faultWords{[]string{"n1", "n2", "n3"}}, run: &Run{Faults: []Fault{
		{Kind: check.FaultPartition, To: 1, Links: [][2]string{{"n2", "n3"}, {"n3", "n2"}}},
		{Kind: check.FaultPartition, To: 2, Links: [][2]string{{"n1", "n2"}, {"n2", "n1"}}},
		{Kind: "toxic", To: 3, Links: [][2]string{{"n3", "n2"}}},
		{Kind: check.FaultPartition, To: 4, Links: [][2]string{{"n1", "n2"}}, direction: check.DirectionPackets},
	}}}
	const lasts = "the fault that began at 0.0 s ended, but another lasted: n1 could not send to n2"
	for i, want := range []string{"n2 was connected again with n3", lasts, lasts, "n1 could send again to n2"} {
		if got := tell.ending(&tell.run.Faults[i]); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

func TestStory_NamesTheKindAndTheExpectation(t *testing.T) {
	r := reader{}
	op := r.operation(load.Operation{ID: 1, Kind: load.CAS, Key: "a", Input: "x", Expect: 4, Revision: 7, Outcome: load.OK}, true)
	if want := `did not write a = "x": it expected revision 4, and found revision 7`; op.Text() != want {
		t.Errorf("%q, want %q", op.Text(), want)
	}
	failed := Check{Name: "linearizability", Operations: []int{1}, finding: check.Finding{Verdict: check.Fail, Kind: check.KindAppliedTwice, Why: "it was retried"}}
	got := narrator{run: &Run{Verdict: check.Fail, Operations: []Operation{op}}}.story(&failed)
	if want := "Write applied twice. At 0.0 s, the cluster gave a wrong answer about key a. It was retried."; got != want {
		t.Errorf("%q, want %q", got, want)
	}
}

func TestChangedFiles_FailingNodeFirst(t *testing.T) {
	var r runfolder.Result
	for at := range int64(4) {
		r.Faults = append(r.Faults, check.Fault{From: 10 * at, Files: []check.FileChange{{Node: "n1"}, {Node: "n2"}}})
	}
	got := ""
	for _, f := range ChangedFiles(r, check.Finding{Verdict: check.Fail, Node: "n2", When: 15, Seen: 25}) {
		got += fmt.Sprintf("%s@%d ", f.Node, f.At)
	}
	if want := "n2@20 n2@10 n2@0 n2@30 n1@20 n1@10 n1@0 n1@30 "; got != want {
		t.Errorf("%s, want %s", got, want)
	}
}

// TestPrinted_WithoutTimeStamps: two nodes print in turns, and the failure is in the middle of logs that are too long to keep.
func TestPrinted_WithoutTimeStamps(t *testing.T) {
	folder, files := &runfolder.Folder{Dir: t.TempDir()}, map[string][]byte{}
	for i := range 20_000 {
		name := fmt.Sprintf("n%d/stderr.log", 1+i%2)
		files[name] = fmt.Appendf(files[name], "%d\r\n", i)
		files[runfolder.PrintedFile] = fmt.Appendf(files[runfolder.PrintedFile], `{"file":%q,"bytes":%d,"mono":%d}`+"\n", name, len(files[name]), i)
	}
	for name, text := range files {
		_ = os.MkdirAll(filepath.Dir(folder.Path(name)), 0o700)
		if err := os.WriteFile(folder.Path(name), text, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, failed := range []*Check{{At: new(time.Duration(9000))}, {finding: check.Finding{Place: check.Place{File: "n1/stderr.log", Line: 4501}}}} {
		r := reader{folder: folder, result: runfolder.Result{Clock: 1}, run: Run{Nodes: []Node{{ID: "n1"}, {ID: "n2"}}}}
		r.logs(failed)
		p := r.run.printed(failed)
		if len(p.Before) != 2*linesBefore || len(p.After) != 2*linesAfter {
			t.Fatalf("%+v", p)
		}
		for i, line := range slices.Concat(p.Before, p.After) {
			if want := fmt.Sprint(9001 - 2*linesBefore + i); line.Text != want {
				t.Fatalf("line %d is %+v, want %s", i, line, want)
			}
		}
	}
}

func TestPrinted_KeepsTheReasonAboveLongStacks(t *testing.T) {
	reason := Line{From: "n1", Text: "panic: gap"}
	r := Run{Nodes: []Node{{ID: "n1"}}, Logs: append([]Line{reason, {From: "n1", Text: "goroutine 1 [running]:"}}, slices.Repeat([]Line{{From: "n1", Text: "stack"}}, 200)...)}
	if got := r.printedAround(1); !slices.Contains(got, reason) {
		t.Errorf("%v", got)
	}
}

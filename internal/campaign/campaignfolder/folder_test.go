package campaignfolder

import (
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"

	"whitewater/internal/check"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func write(t *testing.T, path, text string) {
	t.Helper()
	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, []byte(text), 0o644)); err != nil {
		t.Fatal(err)
	}
}

func wantError(t *testing.T, err error, text string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), text) {
		t.Errorf("error %v, want one with %q", err, text)
	}
}

// shard creates shard i of n with some runs.
func shard(t *testing.T, i, n int, runs ...Run) *Folder {
	t.Helper()
	f := must(Create(filepath.Join(t.TempDir(), "shard"), Manifest{System: "s", Digest: "d", Seed: 7, Shard: i, Shards: n, Faults: []string{"kill", "pause"}}))
	for _, r := range runs {
		if err := f.Add(r); err != nil {
			t.Fatal(err)
		}
	}
	return f
}

func passed(n int) Run {
	return Run{Number: n, At: float64(n), Verdict: check.Pass, Faults: map[string]int{"kill": 2}}
}

func failed(n int, cause string) Run {
	return Run{Number: n, At: float64(n), Verdict: check.Fail, Cause: cause}
}

func knownRun(n int, cause string) Run {
	return Run{Number: n, At: float64(n), Verdict: check.Fail, Cause: cause, Known: true}
}

func unknown(n int, summary string) Run {
	return Run{Number: n, At: float64(n), Verdict: check.Unknown, Check: "load", Summary: summary}
}

func TestCreate(t *testing.T) {
	f := shard(t, 1, 2)
	if got := must(Open(f.Dir)).Manifest; got.Format != Format || !cmp.Equal(got, f.Manifest) {
		t.Errorf("opened %+v, created %+v", got, f.Manifest)
	}
	_, err := Create(f.Dir, f.Manifest)
	wantError(t, err, "not empty")

	dir := t.TempDir()
	write(t, filepath.Join(dir, "notes"), "")
	_, err = Create(dir, f.Manifest)
	wantError(t, err, "not empty")
	if entries := must(os.ReadDir(dir)); len(entries) != 1 {
		t.Errorf("the refusal left %v", entries)
	}

	dir = t.TempDir() // as a killed Create leaves it
	write(t, filepath.Join(dir, lockFile), "")
	write(t, filepath.Join(dir, manifestFile+unfinished), "{")
	must(Create(dir, f.Manifest))
}

func TestOpen_Refuses(t *testing.T) {
	dir := t.TempDir()
	write(t, filepath.Join(dir, "file"), "")
	for _, name := range []string{".", "absent", "file"} {
		if _, err := Open(filepath.Join(dir, name)); !errors.Is(err, ErrNoHunt) {
			t.Errorf("%s: %v, want ErrNoHunt", name, err)
		}
	}
	for text, want := range map[string]string{
		`{"seed": "text", "format": 3}`:          "use a newer harness",
		`{"format": 1`:                           "damaged",
		`{}`:                                     "no format",
		`{"format": 1, "shards": 1000000000}`:    "at most 100000",
		`{"format": 1, "shard": 3, "shards": 2}`: "no shard 3 of 2",
	} {
		write(t, filepath.Join(dir, manifestFile), text)
		_, err := Open(dir)
		wantError(t, err, want)
	}
}

func TestLock(t *testing.T) {
	f := shard(t, 1, 1)
	unlock := must(f.Lock())
	_, err := must(Open(f.Dir)).Lock()
	wantError(t, err, "another hunt")
	unlock()
	must(must(Open(f.Dir)).Lock())()
}

func TestAdd_AfterATornLine(t *testing.T) {
	long := failed(2, strings.Repeat("x", 10_000))
	f := shard(t, 1, 1, passed(1), long)
	whole := string(must(os.ReadFile(f.path(runsFile))))
	first := strings.IndexByte(whole, '\n') + 1
	for _, length := range []int{0, 1, first - 1, first, first + 1, first + 4095, first + 4096, len(whole) - 1} {
		write(t, f.path(runsFile), whole[:length])
		var want []Run
		if length >= first {
			want = append(want, passed(1))
		}
		got, next, err := f.RunsFrom(0)
		if err != nil || !cmp.Equal(got, want) {
			t.Fatalf("%d bytes: %v, %v", length, got, err)
		}
		if err := f.Add(passed(3)); err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(append(want, passed(3)), must(f.Runs())); diff != "" {
			t.Errorf("%d bytes: %s", length, diff)
		}
		if got, _, err = f.RunsFrom(next); err != nil || !cmp.Equal(got, []Run{passed(3)}) {
			t.Errorf("%d bytes: a reader that follows got %v, %v", length, got, err)
		}
	}
}

func TestAdd_Concurrently(t *testing.T) {
	f := shard(t, 1, 1)
	var group sync.WaitGroup
	for n := range 50 {
		group.Go(func() {
			if err := f.Add(passed(n + 1)); err != nil {
				t.Error(err)
			}
		})
	}
	group.Wait()
	if got := must(f.Summary()).Runs; got != 50 {
		t.Errorf("%d runs", got)
	}
}

func TestRuns_EditedFile(t *testing.T) {
	f := shard(t, 1, 1)
	write(t, f.path(runsFile), "\uFEFF{\"number\":1}\r\n\r\n{\"number\":2}\r\n")
	if got := must(f.Runs()); len(got) != 2 {
		t.Errorf("got %v", got)
	}
	write(t, f.path(runsFile), "{\"number\":1}\n{\"numb\n{\"number\":3}\n")
	_, err := f.Runs()
	wantError(t, err, "line 2 is damaged")
}

func TestFailures_AnyCause(t *testing.T) {
	f := shard(t, 1, 1)
	causes := []string{"", "..", "../../x", "a/b", "a b", "A b", "\x00\n", "bad \xff\xfe bytes", "日本語", strings.Repeat("long ", 500)}
	for i, cause := range causes {
		if path := FailurePath(cause); !regexp.MustCompile(`^failures/[a-z0-9][a-z0-9-]{9,48}$`).MatchString(path) {
			t.Errorf("%q is in %q", cause, path)
		}
		if err := f.SaveFailure(Failure{Cause: cause, Run: i, At: float64(i)}); err != nil {
			t.Fatal(err)
		}
	}
	write(t, filepath.Join(f.FailureDir("not saved yet"), "found.yaml"), "")
	got := must(f.Failures())
	if len(got) != len(causes) {
		t.Fatalf("%d failures, want %d", len(got), len(causes))
	}
	for i, failure := range got {
		if failure.Run != i {
			t.Errorf("failure %d is of run %d", i, failure.Run)
		}
	}
}

func TestKnown_MatchesACauseWithoutItsRemark(t *testing.T) {
	f := &Folder{Dir: t.TempDir()}
	for _, failure := range []Failure{
		Failure{Cause: "twice"}.After("a lost reply"),
		{Cause: "twice, after a crash", Former: "twice"}, // as releases stored it
		{Cause: WithExcuse("twice", "busy-host"), Excuse: "busy-host"},
	} {
		if err := f.SaveFailure(failure); err != nil {
			t.Fatal(err)
		}
	}
	failures, err := f.Failures()
	if err != nil || len(failures) != 3 {
		t.Fatalf("%+v, %v", failures, err)
	}
	for _, one := range failures {
		for pattern, want := range map[string]bool{"^twice$": true, "^once$": false} {
			if got := (Known{Patterns: []*regexp.Regexp{regexp.MustCompile(pattern)}}).Has(one.Finding()); got != want || one.Former != "" {
				t.Errorf("%s matches %+v: %v", pattern, one, got)
			}
		}
	}
}

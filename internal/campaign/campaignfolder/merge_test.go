package campaignfolder

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/google/go-cmp/cmp"

	"whitewater/internal/check"
)

func merge(t *testing.T, inputs ...*Folder) *Folder {
	t.Helper()
	return must(Open(must(Merge(t.TempDir(), inputs, "")).Dir))
}

// files returns the text of every regular file below a folder.
func files(t *testing.T, dir string) map[string]string {
	t.Helper()
	all := map[string]string{}
	err := fs.WalkDir(os.DirFS(dir), ".", func(name string, e fs.DirEntry, err error) error {
		if err == nil && e.Type().IsRegular() {
			all[name] = string(must(os.ReadFile(filepath.Join(dir, name))))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// save stores a failure whose smallest example has some faults and the file name.
func save(t *testing.T, f *Folder, cause string, run, faults int, name string) {
	t.Helper()
	write(t, filepath.Join(f.FailureDir(cause), name), name)
	if err := f.SaveFailure(Failure{Cause: cause, Run: run, At: float64(run), Smallest: &Example{Scenario: name, Faults: faults}}); err != nil {
		t.Fatal(err)
	}
}

func TestMerge_MissingShards(t *testing.T) {
	some := merge(t, shard(t, 1, 6, passed(1)), shard(t, 3, 6, passed(3)), shard(t, 2, 6))
	if s := must(some.Summary()); s.Verdict != check.Unknown || s.Reason != "no runs of shards 2, 4-6 of 6" {
		t.Errorf("%s: %s", s.Verdict, s.Reason)
	}
	if s := must(merge(t, some, shard(t, 2, 6, failed(2, "c"))).Summary()); s.Verdict != check.Fail || !cmp.Equal(s.Missing, []int{4, 5, 6}) {
		t.Errorf("%s, missing %v", s.Verdict, s.Missing)
	}
	rest := merge(t, shard(t, 2, 6, passed(2)), shard(t, 4, 6, passed(4)), shard(t, 5, 6, passed(5)), shard(t, 6, 6, passed(6)))
	if s := must(merge(t, some, rest).Summary()); s.Verdict != check.Pass || s.Runs != 6 {
		t.Errorf("%s with %d runs: %s", s.Verdict, s.Runs, s.Reason)
	}
}

func TestMerge_ShardRanTwice(t *testing.T) {
	a := shard(t, 1, 1, passed(1), failed(2, "x"), passed(3), failed(4, "z"), knownRun(5, "k"), unknown(6, ""))
	b := shard(t, 1, 1, passed(1), passed(2), failed(3, "y"), failed(4, "w"), failed(5, "k"), passed(6), passed(7))
	for _, merged := range []*Folder{merge(t, a, b), merge(t, b, a), merge(t, merge(t, a, b), a, b, b)} {
		s := must(merged.Summary())
		causes := map[string]int{}
		for _, g := range s.Failures {
			causes[g.Cause] = g.Runs
		}
		if s.Runs != 7 || s.Passed != 3 || s.Failed != 4 || !cmp.Equal(causes, map[string]int{"x": 1, "y": 1, "z": 1, "w": 1, "k": 1}) {
			t.Errorf("%+v", s)
		}
	}
}

func TestMerge_New(t *testing.T) {
	reach := func(n int, states ...string) Run {
		r := passed(n)
		r.New.States = states
		return r
	}
	merged := merge(t, shard(t, 1, 2, reach(1, "a"), reach(3, "b", "c")), shard(t, 2, 2, reach(2, "a", "b")), shard(t, 2, 2, reach(2, "d")))
	if diff := cmp.Diff([]Run{reach(1, "a"), reach(2, "b", "d"), reach(3, "c")}, must(merged.Runs())); diff != "" {
		t.Error(diff)
	}
}

func TestMerge_SmallestExampleWins(t *testing.T) {
	a, b := shard(t, 1, 2, failed(1, "c")), shard(t, 2, 2, failed(2, "c"))
	save(t, a, "c", 1, 3, "large.yaml")
	save(t, b, "c", 2, 1, "run/small.yaml")
	if err := syscall.Mkfifo(filepath.Join(b.FailureDir("c"), "pipe"), 0o600); err != nil {
		t.Fatal(err)
	}
	before := []map[string]string{files(t, a.Dir), files(t, b.Dir)}
	extended := must(Merge(merge(t, a).Dir, []*Folder{b}, ""))
	for _, merged := range []*Folder{merge(t, a, b), merge(t, b, a), extended} {
		want := []Failure{{Cause: "c", Run: 1, At: 1, Smallest: &Example{Scenario: "run/small.yaml", Faults: 1}}}
		if diff := cmp.Diff(want, must(merged.Failures())); diff != "" {
			t.Error(diff)
		}
		if got := files(t, merged.FailureDir("c")); len(got) != 2 || got["run/small.yaml"] == "" {
			t.Errorf("the failure's folder has %v", got)
		}
		first := files(t, merged.Dir)
		must(Merge(merged.Dir, []*Folder{a, must(Open(merged.Dir)), b}, ""))
		if diff := cmp.Diff(first, files(t, merged.Dir)); diff != "" {
			t.Errorf("merging again: %s", diff)
		}
	}
	if diff := cmp.Diff(before, []map[string]string{files(t, a.Dir), files(t, b.Dir)}); diff != "" {
		t.Errorf("the inputs have changed: %s", diff)
	}
}

func TestMerge_IntoTheParent(t *testing.T) {
	parent := t.TempDir()
	f := must(Create(filepath.Join(parent, "shard-1"), Manifest{Shard: 1, Shards: 1}))
	for n := 1; n <= 2; n++ {
		if err := f.Add(passed(n)); err != nil {
			t.Fatal(err)
		}
		if s := must(must(Merge(parent, must(Find(parent)), "")).Summary()); s.Runs != n || s.Verdict != check.Pass {
			t.Errorf("merge %d: %+v", n, s)
		}
	}
}

func TestMerge_Refuses(t *testing.T) {
	a := shard(t, 1, 2, passed(1))
	refused := func(out string, b *Folder, want string) {
		t.Helper()
		before := files(t, out)
		_, err := Merge(out, []*Folder{a, b}, "")
		wantError(t, err, want)
		if !errors.Is(err, ErrMerge) || !cmp.Equal(before, files(t, out)) {
			t.Errorf("%v is not ErrMerge, or has changed the folder", err)
		}
	}
	for want, change := range map[string]func(*Manifest){
		"seeds are 7 and 8": func(m *Manifest) { m.Seed++ },
		"2 and 3 shards":    func(m *Manifest) { m.Shards++ },
		`"s" differ`:        func(m *Manifest) { m.Digest = "other" },
	} {
		b := shard(t, 2, 2)
		change(&b.Manifest)
		refused(t.TempDir(), b, want)
	}
	refused(a.Dir, a, "a hunt has run in it")
	refused(merge(t, shard(t, 1, 3)).Dir, a, "3 and 2 shards")
	site := t.TempDir()
	write(t, filepath.Join(site, PageFile), "mine")
	refused(site, a, "another index.html")
	busy := merge(t, a)
	defer must(busy.Lock())()
	refused(busy.Dir, a, "another hunt, checklist or merge")
}

func TestMerge_Doubts(t *testing.T) {
	built := func(digest string, i int, end End, r Run) *Folder {
		r.Identified = true
		f := shard(t, i, 2, r)
		f.Manifest.Files, f.Manifest.Searches = Files{"store": digest}, map[int]Search{i: {Planned: 60, End: end}}
		return f
	}
	first := built("a", 1, Finished, passed(1))
	for want, second := range map[string]*Folder{
		"":                        built("a", 2, Finished, passed(2)),
		"no runs of shard 2 of 2": shard(t, 2, 2, passed(2)),
		"every run with one of these faults is unknown: pause (1)":                                              built("a", 2, Finished, Run{Number: 2, Verdict: check.Unknown, Begun: []string{"pause"}}),
		"the search of 1m0s in shard 2 of 2 is unfinished: it was interrupted or killed, or is still under way": built("a", 2, Unfinished, passed(2)),
	} {
		if s := must(merge(t, merge(t, second), first).Summary()); s.Reason != want {
			t.Errorf("%s: %q, want %q", s.Verdict, s.Reason, want)
		}
	}
	_, err := Merge(t.TempDir(), []*Folder{first, built("b", 2, Finished, passed(2))}, "")
	wantError(t, err, "the contents of store differ")
}

package plan

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"whitewater/internal/plan/stage"
	"whitewater/internal/system"
	"whitewater/scenarios"
)

// Each file of testdata/bad has exactly the mistakes that its comments `# want LINE:COLUMN: TEXT` list. Parse must report all of them.
func TestParse_FindsAllMistakesAtOnce(t *testing.T) {
	files, err := filepath.Glob("testdata/bad/*.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("no files (%v)", err)
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			var want []string
			for line := range strings.Lines(string(text)) {
				if _, w, ok := strings.Cut(line, "# want "); ok {
					want = append(want, strings.TrimSpace(w))
				}
			}
			s, err := Parse("f", text)
			if err == nil {
				t.Fatalf("parsed: %+v", s)
			}
			got := strings.Split(err.Error(), "\n")
			for i, g := range got {
				g = strings.TrimPrefix(g, "f:")
				if i >= len(want) || !strings.HasPrefix(g, want[i]) {
					t.Errorf("mistake %d: %s", i+1, g)
				}
			}
			if len(got) < len(want) {
				t.Errorf("not found: %q", want[len(got):])
			}
		})
	}
}

func TestParse_Syntax(t *testing.T) {
	for text, want := range map[string]string{
		"":                      "f:1:1: the file is empty",
		"a: [1,\nb: {":          "f:3:1: ",
		"name: x\n---\nname: y": "f:1:1: the file has several documents",
		"name: x\ntimeline:\n  - &s {kill: &n [n1, *n], trigger: {do: [*s]}}": "f:3:",
		"[1, 2]": "f:1:1: found a list where a mapping",
	} {
		if _, err := Parse("f", []byte(text)); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%q gave %v, want %s…", text, err, want)
		}
	}
}

func TestParse_TooLarge(t *testing.T) {
	if _, err := Parse("f", make([]byte, (256<<10)+1)); err == nil || !strings.Contains(err.Error(), "more than") {
		t.Errorf("an oversized file gave %v", err)
	}
}

func TestCatalogue_IsSound(t *testing.T) {
	all, err := Catalogue(scenarios.Files)
	if err != nil {
		t.Fatal(err)
	}
	var names []string
	for _, s := range all {
		names = append(names, s.Name)
		if len(s.Expect.OK) == 0 && !s.Load.Off && !LimitsErrors(s) { // limits imply a minimum
			t.Errorf("%s has no minimum number of operations", s.Name)
		}
		Walk(s.Timeline, func(st *Step) {
			if _, ok := st.Action.(stage.Fault); ok && len(st.Effect) == 0 {
				t.Errorf("%s: step %s is a fault without a minimum effect", s.Name, st.Name)
			}
		})
	}
	for _, want := range []string{
		"steady", "leader-kill", "leader-rejoin", "partition-minority", "partition-leader", "one-way-partition", "lossy-network", "restart-all",
		"slow-follower", "reply-lost", "duplicate-requests", "reordered-appends", "bridge", "majorities-ring", "split-vote", "figure-8",
		"retry-twice", "dedup-in-leader", "snap-older-wins", "figure-8-old-term",
		"snapshot-catch-up", "transfer-under-load", "grow-3-to-5", "replace-member", "remove-leader",
		"heartbeat-50ms", "ack-before-fsync", "vote-twice", "term-falls", "commit-old-term", "read-unconfirmed", "no-step-down",
		"power-loss", "slow-disk", "full-disk", "hung-disk", "fsync-skipped",
		"never-compacted", "slow-transfer", "transfer-unreachable", "lost-disk-counts", "no-joint", "not-quiet",
	} {
		if !strings.Contains(" "+strings.Join(names, " ")+" ", " "+want+" ") {
			t.Errorf("no scenario is called %s", want)
		}
	}
}

func FuzzParse(f *testing.F) {
	all, err := Catalogue(scenarios.Files)
	if err != nil {
		f.Fatal(err)
	}
	for _, s := range all {
		f.Add(s.Source())
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		s, err := Parse("f", text)
		if err != nil {
			if strings.TrimSpace(err.Error()) == "" {
				t.Error("an error without a text")
			}
			return
		}
		for i := range s.Timeline {
			if s.Timeline[i].Action == nil && s.Timeline[i].Repeat == nil {
				t.Errorf("step %d of a file without mistakes has no action", i+1)
			}
		}
	})
}

// isForOtherSystem reports whether a shipped scenario file was written for a system other than raftnode.
func isForOtherSystem(name string) bool {
	switch name {
	case "found/crash-in-first-start.yaml", "found/transactions.yaml",
		"scenarios/one-process.yaml", "scenarios/primary-outage.yaml", "scenarios/rolling-restart.yaml":
		return true
	}
	besideItsSystem, _ := filepath.Match("found/*/scenarios/*", name) // the pattern is correct
	return besideItsSystem || strings.HasPrefix(name, "examples/")
}

// Every scenario file that a release shipped loads, and can run with raftnode. The archive of a release has only the files whose
// text no earlier release shipped. A release without such files has no archive.
func TestParse_FilesOfReleases(t *testing.T) {
	text, err := os.ReadFile("../../examples/raftnode.yaml")
	if err != nil {
		t.Fatal(err)
	}
	raftnode, err := system.Parse("raftnode.yaml", text)
	if err != nil {
		t.Fatal(err)
	}
	storedIn := map[string]string{} // by the text of a file
	counts := map[string]int{"1ab35f1": 38, "e5366d0a": 78, "c19c431d": 55, "6b66484d": 6, "bee8d125": 14, "a388caaa": 11, "8fa93188": 6}
	for release, files := range counts {
		archive, err := txtar.ParseFile(filepath.Join("testdata", "releases", release+".txtar"))
		if err != nil || len(archive.Files) != files {
			t.Fatalf("%s: %v, want %d files", release, err, files)
		}
		for i, f := range archive.Files {
			if other, stored := storedIn[string(f.Data)]; stored {
				t.Errorf("%s: %s is also stored in %s: keep it only in the earlier release", release, f.Name, other)
			}
			storedIn[string(f.Data)] = release
			if testing.Short() && i%8 != 0 {
				continue
			}
			s, err := Parse(f.Name, f.Data)
			if err != nil {
				t.Errorf("%s: %v", release, err)
			} else if missing := s.Missing(raftnode); missing != nil && !isForOtherSystem(f.Name) {
				t.Errorf("%s: %s needs %v", release, f.Name, missing)
			}
		}
	}
	if testing.Short() {
		t.Skip("only in part")
	}
}

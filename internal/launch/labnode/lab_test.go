package labnode

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"whitewater/internal/system"
)

// copyLab copies the lab in testdata and changes the texts of its files: old and new in turn.
func copyLab(t *testing.T, changes map[string][]string) string {
	t.Helper()
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("../../../pkg/harness/labnode/testdata/lab")); err != nil {
		t.Fatal(err)
	}
	for name, words := range changes {
		path := filepath.Join(dir, name)
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		for i := 0; i < len(words); i += 2 {
			if !strings.Contains(string(text), words[i]) {
				t.Fatalf("%s does not contain %q", name, words[i])
			}
		}
		write(t, path, strings.NewReplacer(words...).Replace(string(text)))
	}
	return dir
}

func write(t *testing.T, path, text string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}

// until2022 returns a lab with the persister of 2021 and 2022.
func until2022(t *testing.T) string {
	dir := copyLab(t, map[string][]string{
		"raft/persister.go": {"Save(raftstate, snapshot []byte)", "SaveStateAndSnapshot(raftstate, snapshot []byte)"},
		"raft/raft.go":      {"persister.Save(", "persister.SaveStateAndSnapshot("},
	})
	write(t, filepath.Join(dir, "raft/old.go"), `package raft

func (ps *Persister) SaveRaftState(state []byte) { ps.raftstate = state }

func (rf *Raft) CondInstallSnapshot(term int, index int, snapshot []byte) bool { return true }
`)
	return dir
}

// since2025 returns a lab whose persister and messages are in packages of their own.
func since2025(t *testing.T) string {
	dir := copyLab(t, map[string][]string{
		"raft/raft.go": {
			`"6.5840/labrpc"`, "\"6.5840/labrpc\"\n\t\"6.5840/raftapi\"\n\t\"6.5840/tester1\"",
			"persister *Persister", "persister *tester.Persister",
			"applyCh chan ApplyMsg) *Raft", "applyCh chan raftapi.ApplyMsg) raftapi.Raft",
			"type ApplyMsg struct", "type ApplyMsg = raftapi.ApplyMsg\n\ntype unused struct",
		},
		"raft/persister.go": {"package raft", "package tester"},
	})
	if err := os.Mkdir(filepath.Join(dir, "tester1"), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.Rename(filepath.Join(dir, "raft/persister.go"), filepath.Join(dir, "tester1/persister.go")); err != nil {
		t.Fatal(err)
	}
	write(t, filepath.Join(dir, "raftapi/raftapi.go"), `package raftapi

type Raft interface {
	Start(command interface{}) (int, int, bool)
	GetState() (int, bool)
	Snapshot(index int, snapshot []byte)
}

type ApplyMsg struct {
	CommandValid  bool
	Command       interface{}
	CommandIndex  int
	SnapshotValid bool
	Snapshot      []byte
	SnapshotTerm  int
	SnapshotIndex int
}
`)
	return dir
}

// withoutModule returns a lab as it was before 2021: without go.mod and snapshots. Its imports begin with the prefix.
func withoutModule(t *testing.T, prefix string) string {
	dir := copyLab(t, map[string][]string{
		"raft/raft.go":     {`"6.5840/`, `"` + prefix, "Start(command interface{})", "Start(command Command)", "type Entry struct", "type Command interface{}\n\ntype Entry struct"},
		"raft/snapshot.go": {") Snapshot(", ") compact("},
	})
	if err := os.Remove(filepath.Join(dir, "go.mod")); err != nil {
		t.Fatal(err)
	}
	return dir
}

// TestBuild_EveryYear: the packages of every year become a program, and no file of the lab changes.
func TestBuild_EveryYear(t *testing.T) {
	if testing.Short() {
		t.Skip("compiles five programs")
	}
	for name, dir := range map[string]string{
		"2018": withoutModule(t, ""), "2020": withoutModule(t, "../"), "2021": until2022(t), "2023": copyLab(t, nil), "2025": since2025(t),
	} {
		t.Run(name, func(t *testing.T) {
			before := contents(t, dir)
			out := t.TempDir()
			s, err := System(t.Context(), filepath.Join(dir, "raft"), out)
			if err != nil {
				t.Fatal(err)
			}
			if s.Name != "lab" || s.Has(system.Snapshots) != (name > "2020") {
				t.Errorf("the system is called %s, and its flags for snapshots are %q", s.Name, s.Snapshots)
			}
			if after := contents(t, dir); after != before {
				t.Errorf("the lab's files were changed from\n%s\nto\n%s", before, after)
			}
			left, err := os.ReadDir(out)
			if err != nil || len(left) != 1 {
				t.Errorf("the folder of the program contains %v (%v), want only the program", left, err)
			}
		})
	}
}

// TestFind_EveryPath: the repository, src, the folder and a file all lead to the same packages, whatever the repository is called.
func TestFind_EveryPath(t *testing.T) {
	root := t.TempDir()
	write(t, root+"/go.mod", "module unrelated\n")
	if err := os.Rename(withoutModule(t, "example.org/me/6.824/src/"), root+"/src"); err != nil {
		t.Fatal(err)
	}
	for _, below := range []string{"", "/src", "/src/raft", "/src/raft/raft.go"} {
		l, err := find(t.Context(), root+below)
		if err != nil || l.raft.dir != root+"/src/raft" || l.labrpc.dir != root+"/src/labrpc" {
			t.Errorf("%q: found %+v, %v", below, l, err)
		}
	}
}

// contents returns the names and texts of all files.
func contents(t *testing.T, dir string) string {
	t.Helper()
	var all strings.Builder
	err := filepath.Walk(dir, func(path string, info os.FileInfo, err error) error {
		if err != nil || info.IsDir() {
			return err
		}
		text, err := os.ReadFile(path)
		all.WriteString(path + "\n" + string(text))
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return all.String()
}

// TestSystem_Errors: each mistake gets one error that names the user's file or folder, and what to do.
func TestSystem_Errors(t *testing.T) {
	if testing.Short() {
		t.Skip("compiles programs")
	}
	alone, broken := t.TempDir(), copyLab(t, map[string][]string{"raft/persister.go": {"= raftstate,", "= state,"}})
	two, old := copyLab(t, nil), withoutModule(t, "../")
	write(t, two+"/raft1/raft.go", "package raft\n\nfunc Make(peers []*labrpc.ClientEnd) {}\n")
	write(t, old+"/raft/old.go", "package raft\n\nvar _ = nothing\n")
	for _, test := range []struct{ dir, want string }{
		{filepath.Join(alone, "missing"), "missing: no such file"},
		{alone, "no Go file in or below " + alone + " has the lab's function Make"},
		{copyLab(t, nil) + "/labgob", "labgob has the lab's function Make"},
		{two, "2 folders have a Raft: name one of " + two + "/raft, " + two + "/raft1"},
		{withoutModule(t, "../../"), `package "../../labgob" was not found: put the course's folder labgob into`},
		{old, "\n" + old + "/raft/old.go:3:9: undefined: nothing"},
		{copyLab(t, map[string][]string{"raft/raft.go": {"me int, ", "me, more int, "}}) + "/raft", "raft/raft.go:74:1: Make must have the lab's parameters"},
		{copyLab(t, map[string][]string{"labrpc/labrpc.go": {") Call(", ") Send("}}) + "/raft", "type ClientEnd and its method Call"},
		{copyLab(t, map[string][]string{"raft/persister.go": {"Copy()", "copied()", "*Persister {", "Persister {"}}) + "/raft", "type Persister must have"},
		{copyLab(t, map[string][]string{"raft/election.go": {"func (rf *Raft)", "func (rf Raft"}}) + "/raft", "raft/election.go:"},
		{broken + "/raft", "\n" + broken + "/raft/persister.go:26:30: undefined: state"},
	} {
		_, err := System(t.Context(), test.dir, t.TempDir())
		if err == nil || !strings.Contains(err.Error(), test.want) {
			t.Errorf("%s: got error %v, want %q", test.dir, err, test.want)
		}
	}
	t.Run("no Go", func(t *testing.T) {
		t.Setenv("PATH", alone)
		if _, err := System(t.Context(), "../../../pkg/harness/labnode/testdata/lab/raft", alone); err == nil || !strings.Contains(err.Error(), "install Go from") {
			t.Errorf("got error %v", err)
		}
	})
	t.Run("interrupted", func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Nanosecond)
		defer cancel()
		if _, err := System(ctx, "../../../pkg/harness/labnode/testdata/lab/raft", alone); err == nil {
			t.Error("no error after the context ended")
		}
	})
}

func TestNotes(t *testing.T) {
	if notes := Notes(); len(notes) != 25 || notes[5] != "at most ten heartbeats a second" {
		t.Errorf("read %d notes: %v", len(notes), notes)
	}
}

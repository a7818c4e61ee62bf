package doctest_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// TestLabSuites compiles the adapters of mit-lab.md against the parts of the course's code that they use.
func TestLabSuites(t *testing.T) {
	if testing.Short() {
		t.Skip("compiles programs")
	}
	root, err := filepath.Abs(project)
	if err != nil {
		t.Fatal(err)
	}
	const (
		labrpc    = "package labrpc\ntype ClientEnd struct{}\nfunc (*ClientEnd) Call(method string, args, reply any) bool { return false }\n"
		persister = "type Persister struct{}\nfunc (*Persister) ReadRaftState() []byte { return nil }\nfunc (*Persister) ReadSnapshot() []byte { return nil }\n" +
			"func (*Persister) RaftStateSize() int { return 0 }\n"
		oldSave = "func (*Persister) SaveStateAndSnapshot(state, snapshot []byte) {}\n"
		save    = "func (*Persister) Save(state, snapshot []byte) {}\n"
		raftapi = "package raftapi\ntype ApplyMsg struct {\nCommandValid bool\nCommand any\nCommandIndex int\nSnapshotValid bool\nSnapshot []byte\nSnapshotTerm, SnapshotIndex int\n}\n" +
			"type Raft interface {\nStart(any) (int, int, bool)\nGetState() (int, bool)\nSnapshot(int, []byte)\nPersistBytes() int\nKill()\n}\n"
	)
	adapters := regexp.MustCompile("(?ms)^```go\n(.*?)^```$").FindAllStringSubmatch(read(t, "docs/guides/mit-lab.md"), -1)
	suites := []struct {
		name, module string
		files        map[string]string
	}{
		{"2017 to 2022", "6.824", map[string]string{"raft/persister.go": "package raft\n" + persister + oldSave}},
		{"2023 and 2024", "6.5840", map[string]string{"raft/persister.go": "package raft\n" + persister + save}},
		{"since 2025", "6.5840", map[string]string{"tester1/persister.go": "package tester\n" + persister + save, "raftapi/raftapi.go": raftapi}},
	}
	if len(adapters) != len(suites) {
		t.Fatalf("the page has %d adapters, want %d", len(adapters), len(suites))
	}
	for i, suite := range suites {
		t.Run(suite.name, func(t *testing.T) {
			dir := t.TempDir()
			suite.files["labrpc/labrpc.go"] = labrpc
			suite.files["raft/raft.go"] = adapters[i][1]
			suite.files["go.mod"] = "module " + suite.module + "\n\ngo 1.22\n"
			for name, text := range suite.files {
				path := filepath.Join(dir, name)
				if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
					t.Fatal(err)
				}
				if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
					t.Fatal(err)
				}
			}
			for _, command := range []string{"go work init . " + root, "go vet ./raft"} {
				args := strings.Fields(command)
				cmd := exec.Command(args[0], args[1:]...)
				cmd.Dir = dir
				if output, err := cmd.CombinedOutput(); err != nil {
					t.Fatalf("%s: %v\n%s", command, err, output)
				}
			}
		})
	}
}

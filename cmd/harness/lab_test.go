package main

import (
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// TestUp_Lab cuts off the leader of a lab's Raft.
func TestUp_Lab(t *testing.T) {
	if testing.Short() {
		t.Skip("compiles a lab, and starts a real cluster")
	}
	bin, dir := binaryFolder(t), t.TempDir()
	harness := func(args ...string) string {
		t.Helper()
		output, err := exec.Command(filepath.Join(bin, "harness"), append(args, "--dir", dir)...).CombinedOutput()
		if err != nil {
			t.Fatalf("%q: %v\n%s", args, err, output)
		}
		return string(output)
	}
	t.Cleanup(func() { harness("down") })
	started := harness("up", "--lab", "../../pkg/harness/labnode/testdata/lab/raft", "--nodes", "5", "--free-ports")
	if !strings.Contains(started, "\nn5 ") {
		t.Errorf("up has not printed five nodes:\n%s", started)
	}
	isolated := harness("node", "isolate", "leader")
	if !regexp.MustCompile(`^n[1-5]\b.* was isolated`).MatchString(isolated) {
		t.Errorf("isolate leader printed %q", isolated)
	}
}

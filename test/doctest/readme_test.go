package doctest_test

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"whitewater/cmd/cmdtest"
)

func isClusterByHand(block string) bool { return strings.Contains(block, "$ bin/harness observe ") }

// inOwnNetwork runs a script where the standard ports are free. All its processes end with it.
func inOwnNetwork(ctx context.Context, script string) *exec.Cmd {
	return exec.CommandContext(ctx, "unshare", "--map-root-user", "--net", "--pid", "--kill-child", "--mount-proc",
		"bash", "-ec", "PATH=$PATH:/usr/sbin ip link set lo up\n"+script)
}

// TestReadme_ClusterByHand runs the README's first block as one script: unchanged, without pauses, and only once.
func TestReadme_ClusterByHand(t *testing.T) {
	block := fence.FindStringSubmatch(read(t, "README.md"))[3]
	if !isClusterByHand(block) {
		t.Fatalf("the README's first block is not the cluster by hand:\n%s", block)
	}
	if testing.Short() {
		t.Skip("builds all programs and runs a cluster")
	}
	if said, err := inOwnNetwork(t.Context(), "").CombinedOutput(); err != nil {
		t.Skipf("needs unshare, ip and user namespaces: %v: %s", err, said)
	}
	var script, shown strings.Builder
	for line := range strings.Lines(block) {
		if command, ok := strings.CutPrefix(line, "$ "); ok {
			script.WriteString(command)
		} else {
			shown.WriteString(line)
		}
	}
	dir := t.TempDir()
	if err := os.Symlink(cmdtest.Bin(t), filepath.Join(dir, "bin")); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), commandTimeout)
	defer cancel()
	paste := inOwnNetwork(ctx, script.String())
	paste.Dir = dir
	printed, err := paste.CombinedOutput()
	if err != nil || !same("", outline(shown.String()), outline(string(printed))) {
		t.Errorf("The README shows:\n%s\nThe block printed (%v):\n%s", &shown, err, printed)
	}
}

package doctest_test

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"whitewater/cmd/cmdtest"
)

func isClusterByHand(block string) bool { return strings.Contains(block, " bin/harness observe ") }

// inOwnNetwork runs a script where the standard ports are free. All its processes end with it.
func inOwnNetwork(ctx context.Context, script string) *exec.Cmd {
	return exec.CommandContext(ctx, "unshare", "--map-root-user", "--net", "--pid", "--kill-child", "--mount-proc",
		"bash", "-ec", "PATH=$PATH:/usr/sbin ip link set lo up\n"+script)
}

// clusterByHand returns the commands of the README's first block, and the output that it shows.
func clusterByHand(t *testing.T) (commands []string, shown string) {
	block := fence.FindStringSubmatch(read(t, "README.md"))[3]
	if !isClusterByHand(block) {
		t.Fatalf("the README's first block is not the cluster by hand:\n%s", block)
	}
	for line := range strings.Lines(block) {
		if command, ok := strings.CutPrefix(line, "$ "); ok {
			commands = append(commands, command)
		} else {
			shown += line
		}
	}
	return commands, shown
}

// paste runs a script in a shell, in a folder that has only the programs. It returns what the terminal would show.
func paste(t *testing.T, shell, script string) (string, error) {
	if testing.Short() {
		t.Skip("builds all programs and runs a cluster")
	}
	if _, err := exec.LookPath(shell); err != nil {
		t.Skipf("needs %s", shell)
	}
	if said, err := inOwnNetwork(t.Context(), "").CombinedOutput(); err != nil {
		t.Skipf("needs unshare, ip and user namespaces: %v: %s", err, said)
	}
	dir := t.TempDir()
	if err := os.Symlink(cmdtest.Bin(t), filepath.Join(dir, "bin")); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "pasted"), []byte(script), 0o644); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), commandTimeout)
	defer cancel()
	terminal := inOwnNetwork(ctx, shell+" pasted")
	terminal.Dir = dir
	printed, err := terminal.CombinedOutput()
	return string(printed), err
}

// TestReadme_ClusterByHand runs the README's first block as one script: unchanged, without pauses, and only once. The user's own job survives.
func TestReadme_ClusterByHand(t *testing.T) {
	commands, shown := clusterByHand(t)
	if regexp.MustCompile(`![^ ]`).MatchString(strings.Join(commands, "")) {
		t.Error("a ! needs a space after it, or an interactive zsh searches its history")
	}
	for _, shell := range []string{"bash", "zsh"} {
		t.Run(shell, func(t *testing.T) {
			t.Parallel()
			printed, err := paste(t, shell, "sleep 1000 & own=$!\n"+strings.Join(commands, "")+"kill $own\n")
			if err != nil || !same("", outline(shown), outline(printed)) {
				t.Errorf("The README shows:\n%s\nThe block printed (%v):\n%s", shown, err, printed)
			}
		})
	}
}

func TestReadme_ClusterByHand_LeavesARunningClusterAlone(t *testing.T) {
	t.Parallel()
	commands, _ := clusterByHand(t)
	start := strings.Join(commands[:2], "")
	running := start + "for n in 1 2 3; do until bin/raftnode put k v --url 127.0.0.1:810$n &> /dev/null; do sleep .1; done; done\n"
	// The wait for the programs' ends replaces the block's pause, which a busy machine can outlast.
	printed, _ := paste(t, "bash", running+start+`wait "${pids[@]}"`+"\n"+strings.Join(commands[2:], ""))
	if !strings.Contains(printed, "in use") || strings.Contains(printed, "Partition") || strings.Contains(printed, "verdict") {
		t.Errorf("The block printed:\n%s", printed)
	}
}

package compat

import (
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"whitewater/cmd/cmdtest"
)

// TestHelpFits leaves out the harness, whose own test covers all its commands.
func TestHelpFits(t *testing.T) {
	const width = 100
	bin := cmdtest.Bin(t)
	for _, command := range append(released(t, "command"), "raftnode", "chaosproxy") {
		words := strings.Fields(command)
		if words[0] == "harness" {
			continue
		}
		help, err := exec.Command(filepath.Join(bin, words[0]), slices.Concat(words[1:], []string{"--help"})...).CombinedOutput()
		if len(help) == 0 {
			t.Errorf("%s has no help: %v", command, err)
		}
		for line := range strings.SplitSeq(string(help), "\n") {
			if utf8.RuneCountInString(line) > width {
				t.Errorf("%s: this line is too long: %s", command, line)
			}
		}
	}
}

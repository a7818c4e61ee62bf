package zoo

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

func TestSelection(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	t.Parallel()
	const chosen, twice = `"$WHITEWATER_TEST"`, "want 1 charge, got 2"
	harness := harnessPath(t)
	program := buildProgram(t, "till")
	for name, c := range map[string]struct {
		only string
		want verdicts
	}{
		"long":             {chosen, fail("only the second test of a route checks it").saying("4 of 4 tests run alone").saying(twice)},
		"long,misspelled":  {"nothing", fail("a selection without a test gives no tick").saying("no test was reported").saying(twice)},
		"long-with-a-pair": {chosen, fail("the test that checks cannot run alone").saying("slower: test_b").saying(twice)},
		"long-and-sound":   {chosen, pass("a test that fails alone accuses nobody").saying("3 of 4 tests").saying("0 warnings")},

		"long-with-a-fixed-name": {chosen, pass("a test trips over its own data").saying("the other 10 tests").notSaying("so calibration")},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			suite, _, _ := strings.Cut(name, ",")
			line := program + " suite " + suite
			args := []string{"checklist", "./system.yaml", "--suite", line, "--one-test", "ONLY=" + c.only + " " + line}
			cmd := exec.CommandContext(t.Context(), harness, append(args, "--faults", "lose-reply", "--first", "--parallel", "2", "--for", "4m")...)
			cmd.Dir = namedFolder(t, suite)
			must(t, os.WriteFile(filepath.Join(cmd.Dir, "system.yaml"), fmt.Appendf(nil, tillSystem, program), 0o644))
			compareList(t, cmd, c.want)
		})
	}
}

package zoo

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// reportLists have suites that exit with 0, so that only their reports show what has happened. A name is the arguments of till.
func reportLists() map[string]verdicts {
	return map[string]verdicts{
		"suite retried-renewal | cat": fail("a test sees a double charge, and its retry passes").saying("want 1 charge, got 2"),
		"suite retried-order | cat":   pass("a test is retried after an error, and another always fails").saying("test_b").notSaying("! "),
	}
}

func TestReports(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	harness := harnessPath(t)
	program := buildProgram(t, "till")
	command := func(t *testing.T, suite, words string) *exec.Cmd {
		t.Parallel()
		cmd := exec.CommandContext(t.Context(), harness, append(strings.Fields(words), "--suite", program+" "+suite)...)
		cmd.Dir = namedFolder(t, "report")
		must(t, os.WriteFile(filepath.Join(cmd.Dir, "system.yaml"), fmt.Appendf(nil, tillSystem, program), 0o644))
		return cmd
	}
	const checklist = "checklist ./system.yaml --faults lose-reply --first --parallel 2 --for 4m"
	for suite, want := range reportLists() {
		t.Run(strings.Fields(suite)[1], func(t *testing.T) { compareList(t, command(t, suite, checklist), want) })
	}
	t.Run("skipped", func(t *testing.T) {
		cmd := command(t, "suite skipped", "test ./system.yaml ./plan.yaml --tries 1")
		must(t, os.WriteFile(filepath.Join(cmd.Dir, "plan.yaml"), []byte("{name: plan, needs: tests, timeline: [kill: api, restart: api]}"), 0o644))
		compareList(t, cmd, unknown("each test skips itself").saying("no test ran"))
	})
	t.Run("the log of an unfit suite stays", func(t *testing.T) {
		said, _ := command(t, "suite retried-order", checklist).CombinedOutput() // it must end with an error
		found := regexp.MustCompile(`its output is in\s+(\S+)`).FindSubmatch(said)
		if found == nil {
			t.Fatalf("%s", said)
		}
		_, err := os.Stat(string(found[1]))
		must(t, err)
	})
}

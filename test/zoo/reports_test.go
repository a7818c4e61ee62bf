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

// reportRun is a single run of a scenario, with a suite that exits with 0.
type reportRun struct {
	suite string // the arguments of till
	plan  string
	want  verdicts
}

func (r reportRun) String() string { return r.suite }

// reportRuns has one format of reports. Package suite has a table with the others.
func reportRuns() []reportRun {
	const (
		crash  = "{name: plan, needs: tests, timeline: [kill: api, restart: api]}"
		outage = "{name: plan, needs: tests, timeline: [kill: pay, {await: {ops: 20}, after: 2s}, restart: pay], expect: {availability: 1}}"
	)
	return []reportRun{
		{"suite skipped", crash, unknown("each test skips itself").saying("no test ran")},
		{"go-test", crash, fail("the crash loses a job").saying("TestKept failed").saying("got open, want finished")},
		{"suite live-price", outage, fail("each reply in the outage is an error inside a 200").saying("availability").saying("GraphQL")},
		{"suite cached-price", outage, pass("the service has an older price for the outage")},
	}
}

func TestReports(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	t.Parallel()
	harness := harnessPath(t)
	program := buildProgram(t, "till")
	const checklist = "checklist ./system.yaml --faults lose-reply --first --parallel 2 --for 4m"
	command := func(t *testing.T, suite string) *exec.Cmd {
		t.Parallel()
		cmd := exec.CommandContext(t.Context(), harness, append(strings.Fields(checklist), "--suite", program+" "+suite)...)
		cmd.Dir = tillFolder(t, program)
		return cmd
	}
	for suite, want := range reportLists() {
		t.Run(strings.Fields(suite)[1], func(t *testing.T) { compareList(t, command(t, suite), want) })
	}
	t.Run("single runs", func(t *testing.T) {
		t.Parallel()
		compareRuns(t, harness, program)
	})
	t.Run("the log of an unfit suite stays", func(t *testing.T) {
		said, _ := command(t, "suite retried-order").CombinedOutput() // it must end with an error
		found := regexp.MustCompile(`its output is in\s+(\S+)`).FindSubmatch(said)
		if found == nil {
			t.Fatalf("%s", said)
		}
		_, err := os.Stat(string(found[1]))
		must(t, err)
	})
}

// compareRuns starts more runs at once than t.Parallel would, because they mostly wait. It leaves room for the lists beside them.
func compareRuns(t *testing.T, harness, program string) {
	runEach(t, reportRuns(), max(1, *parallelFlag/2), func(t *testing.T, run reportRun) {
		dir := tillFolder(t, program)
		must(t, os.WriteFile(filepath.Join(dir, "plan.yaml"), []byte(run.plan), 0o644))
		suite := program + " " + run.suite + " 2>&1 | cat"
		cmd := exec.CommandContext(t.Context(), harness, "test", "./system.yaml", "./plan.yaml", "--tries", "1", "--seed", "1", "--suite", suite)
		compareCall(t, cmd, dir, run.want)
	})
}

// tillFolder returns a new folder with the file system.yaml.
func tillFolder(t *testing.T, program string) string {
	dir := namedFolder(t, "report")
	must(t, os.WriteFile(filepath.Join(dir, "system.yaml"), fmt.Appendf(nil, tillSystem, program), 0o644))
	return dir
}

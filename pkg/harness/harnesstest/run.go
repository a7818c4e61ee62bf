package harnesstest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"whitewater/internal/base/reexec"
	"whitewater/internal/base/shell"
	"whitewater/internal/check"
	"whitewater/internal/launch"
	"whitewater/internal/report/terminal"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/load"
)

const (
	seedVariable = "HARNESSTEST_SEED"
	outVariable  = "HARNESSTEST_OUT"
)

// Options say what to run. System and Scenario are required.
type Options struct {
	// System is the path of a system file, its text, or the name of a system that comes with the harness, such as etcd.
	System string
	// Scenario is a name from the catalogue, such as kill-restart, the path of a scenario file, or its text.
	Scenario string
	// Workload is what the clients do, such as kv or set. Default: that of the scenario, or else the first that the driver supports.
	Workload string

	Driver load.Driver // replaces the driver that the system file names
	Bin    string      // the nodes' program is looked up in this folder before PATH; see [Build]
	Seed   uint64      // 0: a new one; HARNESSTEST_SEED takes precedence
	Tries  int         // maximum number of tries while the verdict is unknown; default 5
}

// Run runs a scenario, and returns the result of its last try. The test fails unless the verdict is pass: a run that stays unknown has
// not shown that the system works. If the scenario cannot run at all, the test ends.
//
// Shortly before the time limit of go test, the run is ended and judged as far as it got.
func Run(t testing.TB, o Options) runfolder.Result {
	t.Helper()
	ctx, cancel := untilDeadline(t)
	defer cancel()
	result, err := o.run(ctx, t)
	if err != nil {
		t.Fatalf("harnesstest: %v", err)
	}
	if result.Verdict == check.Pass {
		t.Logf("%s passed with seed %d: %s", result.Scenario, result.Seed, cmp.Or(result.Story, result.Summary))
	} else {
		t.Error(describe(result))
	}
	for _, line := range terminal.WarningLines(result) {
		t.Log(line)
	}
	return result
}

// untilDeadline returns a context that leaves a tenth of the test's remaining time for the verdict and the report.
func untilDeadline(t testing.TB) (context.Context, context.CancelFunc) {
	if limited, ok := t.(interface{ Deadline() (time.Time, bool) }); ok {
		if deadline, ok := limited.Deadline(); ok {
			return context.WithTimeout(t.Context(), time.Until(deadline)/10*9)
		}
	}
	return context.WithCancel(t.Context())
}

func (o Options) run(ctx context.Context, t testing.TB) (result runfolder.Result, err error) {
	if !reexec.Knows(proxyArgument) {
		return result, errors.New("Main was not called: add func TestMain(m *testing.M) { harnesstest.Main(); m.Run() }")
	}
	sys, err := o.system()
	if err != nil {
		return result, err
	}
	one, err := o.scenario(sys)
	if err != nil {
		return result, err
	}
	self, selfErr := os.Executable()
	seed, seedErr := o.seed()
	if err := errors.Join(selfErr, seedErr); err != nil {
		return result, err
	}
	s, err := launch.New(launch.Choices{
		Bin: o.Bin, Proxy: []string{self, proxyArgument}, Driver: o.Driver, Seed: seed, Tries: o.Tries, KeepData: true,
		Again: func(seed uint64) string { return again(t.Name(), seed) },
	}, sys, []launch.Scenario{one}, t.Output())
	if err != nil {
		return result, err
	}
	out := os.Getenv(outVariable)
	folder, err := createFolder(out)
	if err != nil {
		return result, err
	}
	var said strings.Builder
	if result, err = s.Judge(ctx, s.Scenarios[0], folder, terminal.NewTerminal(&said, terminal.Style{})); err == nil && result.Report == "" {
		t.Log(said.String()) // says why there is no report
	}
	switch {
	case err != nil:
		return result, fmt.Errorf("%s with seed %d: %w\nlogs: %s", one.Name, s.Seed, err, folder)
	case result.Verdict == check.Pass && out == "":
		result.Folder, result.Report = "", ""
		return result, os.RemoveAll(folder)
	}
	return result, nil
}

func (o Options) seed() (uint64, error) {
	text := os.Getenv(seedVariable)
	if text == "" {
		return o.Seed, nil
	}
	seed, err := strconv.ParseUint(text, 10, 64)
	if err != nil {
		return 0, fmt.Errorf("%s=%s: write the number that a failed test has printed", seedVariable, text)
	}
	return seed, nil
}

// createFolder creates a folder for the tries of one scenario, in "out" or in the temporary folder. It does not end with the test.
func createFolder(out string) (string, error) {
	out, err := filepath.Abs(cmp.Or(out, os.TempDir()))
	if err == nil {
		out, err = launch.CreateNew(out, launch.GoTestName)
	}
	if err == nil {
		err = os.Chmod(out, 0o700) // other users share the temporary folder
	}
	if err != nil {
		return "", fmt.Errorf("%w: set %s to a folder that you can write to", err, outVariable)
	}
	return out, nil
}

// again returns the shell command that repeats a test with a seed, in the folder of its package.
func again(test string, seed uint64) string {
	pattern := "^" + strings.ReplaceAll(regexp.QuoteMeta(test), "/", "$/^") + "$"
	return fmt.Sprintf("%s=%d go test -run %s", seedVariable, seed, shell.Quote(pattern))
}

// describe returns what the harness's commands print of a result: the evidence, the report, and how to repeat the run.
func describe(result runfolder.Result) string {
	var text strings.Builder
	terminal.NewTerminal(&text, terminal.Style{}).Ended(result)
	return strings.TrimSuffix(text.String(), "\n")
}

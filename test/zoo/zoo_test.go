package zoo

import (
	"cmp"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"go.yaml.in/yaml/v4"

	"whitewater/cmd/cmdtest"
	"whitewater/internal/system/image"
	"whitewater/internal/system/image/imagetest"
)

var (
	harnessFlag  = flag.String("zoo.harness", "", "the absolute path of another harness, such as a release")
	onlyFlag     = flag.String("zoo.only", "", "run only this combination, as a failure prints it; or a list: "+allSuites+", "+allConnections)
	drawFlag     = flag.Int("zoo.draw", 0, "run this many random combinations, instead of those that cover all pairs")
	seedFlag     = flag.Uint64("zoo.seed", 0, "the seed of -zoo.draw; 0: choose one")
	parallelFlag = flag.Int("zoo.parallel", 6*runtime.GOMAXPROCS(0), "how many combinations run at once; they mostly wait")
	keepFlag     = flag.String("zoo.keep", "", "keep the files and runs in this folder, given by its absolute path")
)

// busyRepeats is how often a run that is unknown on a busy host is repeated.
const busyRepeats = 2

func TestZoo(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	runEach(t, choose(t), *parallelFlag, newZoo(t).compare)
}

func runEach[C fmt.Stringer](t *testing.T, chosen []C, parallel int, test func(*testing.T, C)) {
	queue := make(chan C)
	var runners sync.WaitGroup
	for range parallel { // not t.Parallel, whose limit suits tests that compute
		runners.Go(func() {
			for c := range queue {
				t.Run(c.String(), func(t *testing.T) { test(t, c) })
			}
		})
	}
	for _, c := range chosen {
		queue <- c
	}
	close(queue)
	runners.Wait()
}

func choose(t *testing.T) []combination {
	switch {
	case *onlyFlag == allSuites:
		return suites()
	case *onlyFlag == allConnections:
		return connections()
	case *onlyFlag != "":
		c, err := parse(*onlyFlag)
		must(t, err)
		return []combination{c}
	case *drawFlag > 0:
		seed := *seedFlag
		if seed == 0 {
			seed = uint64(rand.Uint32())
		}
		t.Logf("drawn with -zoo.draw %d -zoo.seed %d", *drawFlag, seed)
		return draw(seed, *drawFlag)
	}
	every, err := strconv.Atoi(cmp.Or(os.Getenv("ZOO_EVERY"), "1"))
	if err != nil || every < 1 {
		t.Fatal("ZOO_EVERY must be a number from 1 on")
	}
	var chosen []combination
	for part := range slices.Chunk(slices.Concat(suites(), cover(coverSeed), connections()), every) {
		chosen = append(chosen, part[0])
	}
	return chosen
}

// zoo is what all runs share.
type zoo struct {
	harness string
	program string
	archive string // has the image
	cache   string // of unpacked images
}

func harnessPath(t *testing.T) string {
	if *harnessFlag != "" {
		return *harnessFlag
	}
	return filepath.Join(cmdtest.Bin(t), "harness")
}

// buildProgram builds the program in a folder of the zoo, and returns its path.
func buildProgram(t *testing.T, name string) string {
	program := filepath.Join(t.TempDir(), name)
	build := cmdtest.Go(t, "build", "-buildvcs=false", "-ldflags", "-s -w", "-o", program, "./"+name)
	build.Env = append(os.Environ(), "CGO_ENABLED=0")
	said, err := build.CombinedOutput()
	if err != nil {
		t.Fatalf("go build: %v\n%s", err, said)
	}
	return program
}

func newZoo(t *testing.T) zoo {
	z := zoo{harness: harnessPath(t), program: buildProgram(t, "app"), cache: imagetest.TempDir(t)}
	program, err := os.ReadFile(z.program)
	must(t, err)
	files := append(imagetest.Programs(t, "sh", "sleep"), imagetest.File("bin/app", string(program)))
	z.archive = imagetest.Save(t, imageTag, imagetest.New(t, v1.Config{Env: []string{"PATH=/bin"}}, files))
	return z
}

// compare runs a combination, and demands the oracle's verdict.
func (z zoo) compare(t *testing.T, c combination) {
	want := oracle(c)
	got := z.run(t, c)
	for range busyRepeats {
		mayBeHost := got.busyHost || got.idleSuite
		if got.slowStart || (mayBeHost && !want.allow(got.verdict)) {
			cmdtest.RepeatOnBusyHost(t, "the call gave "+got.verdict)
			got = z.run(t, c)
		}
	}
	flaws := want.flawsIn(got.output)
	switch {
	case want.allow(got.verdict) && got.slowStart:
		t.Errorf("%s, but the system did not start\n%s", got.verdict, details(c, got))
	case want.allow(got.verdict) && c.reacts() && !got.reacted:
		t.Errorf("%s, but the service never lost its database\n%s", got.verdict, details(c, got))
	case want.allow(got.verdict) && got.busyHost && flaws != "":
		cmdtest.ExcuseOnBusyHost(t, flaws)
	case want.allow(got.verdict) && flaws != "":
		t.Errorf("%s, but %s\n%s", got.verdict, flaws, details(c, got))
	case want.allow(got.verdict):
	case got.busyHost:
		cmdtest.SkipOnBusyHost(t, "each call gave unknown")
	default:
		t.Errorf("%s, want %s: %s\n%s", got.verdict, strings.Join(want.right, " or "), want.why, details(c, got))
	}
}

// compareFolder runs the files system.yaml and plan.yaml of a folder, and demands a verdict.
func compareFolder(t *testing.T, harness, dir string, want verdicts) {
	cmd := exec.CommandContext(t.Context(), harness, "test", "./system.yaml", "./plan.yaml", "--tries", "2", "--seed", "1")
	compareCall(t, cmd, dir, want)
}

// compareCall runs the harness in a folder, demands a verdict, and returns the output.
func compareCall(t *testing.T, cmd *exec.Cmd, dir string, want verdicts) string {
	cmd.Dir = dir
	said, err := cmd.CombinedOutput()
	verdict := verdictOf(cmd)
	countBusyTries(t, dir)
	// A worker that waits for a processor at the last look counts as busy.
	if verdict == "unknown" && !want.allow(verdict) && strings.Contains(string(said), "it may be busy with jobs") {
		cmdtest.RepeatOnBusyHost(t, "a worker seemed busy")
		again := exec.CommandContext(t.Context(), cmd.Path, cmd.Args[1:]...)
		again.Dir, again.Env, again.SysProcAttr = dir, cmd.Env, cmd.SysProcAttr
		said, err = again.CombinedOutput()
		verdict = verdictOf(again)
	}
	if verdict == "unknown" && hasBusyHost(lastFindings(t, dir)) {
		cmdtest.SkipOnBusyHost(t, "each try gave unknown")
	}
	if !want.allow(verdict) || want.flawsIn(string(said)) != "" {
		t.Fatalf("%s (%v), want %s: %s\n%s", verdict, err, want.right[0], want.why, said)
	}
	return string(said)
}

func details(c combination, got outcome) string {
	again := "go test ./test/zoo -run 'TestZoo$' -zoo.rounds " + roundsOf(c) + " -zoo.only " + c.String()
	if *harnessFlag != "" {
		again += " -zoo.harness " + *harnessFlag
	}
	return fmt.Sprintf("repeat it with: %s\n%s", again, got.output)
}

// outcome is what one call of the harness gave.
type outcome struct {
	verdict   string
	output    string
	busyHost  bool // it is unknown, with an excuse that blames the host's load
	slowStart bool // it is unknown, because the system did not start in time; a busy host can cause that without an excuse
	idleSuite bool // a test seems to have slept between its requests; a busy host can cause that, too
	reacted   bool // the service lost its database
}

func (z zoo) run(t *testing.T, c combination) outcome {
	dir := folder(t, c)
	tries := "2"
	if c.check == "draining" && roundsOf(c) != "none" { // the first shows that the check cannot be repeated
		tries = "3"
	}
	args := []string{"test", z.write(t, c, dir), "./plan.yaml", "--tries", tries, "--seed", "1"}
	if c.file == "compose" {
		args = append(args, "--load", z.archive)
	}
	if c.file == "compose" && c.hasSuite() { // a system file has the key instead
		args = append(args, "--suite", suiteCommand(c, z.program))
	}
	cmd := exec.CommandContext(t.Context(), z.harness, args...)
	cmd.Dir = dir
	cmd.Env = append(os.Environ(), image.CacheVariable+"="+z.cache)
	said, err := cmd.CombinedOutput()
	got := outcome{output: string(said), idleSuite: strings.Contains(string(said), "may only have waited too briefly")}
	got.verdict = verdictOf(cmd)
	if got.verdict == noVerdict {
		t.Fatalf("the harness gave no verdict: %v\n%s", err, details(c, got))
	}
	must(t, os.WriteFile(filepath.Join(dir, "output.txt"), said, 0o644))
	countBusyTries(t, dir)
	if got.verdict == "unknown" {
		findings := lastFindings(t, dir)
		got.busyHost = hasBusyHost(findings)
		got.slowStart = slices.ContainsFunc(findings, func(f finding) bool { return f.Check == "start" && f.Verdict == "unknown" })
	}
	got.reacted = slices.ContainsFunc(readAll(t, dir, "runs/*/plan*/app*/stdout.log"), func(log string) bool {
		return strings.Contains(log, "lost the database")
	})
	return got
}

// noVerdict means that the harness has ended with an error.
const noVerdict = ""

func verdictOf(ended *exec.Cmd) string {
	return map[int]string{0: "pass", 1: "fail", 2: "unknown"}[ended.ProcessState.ExitCode()]
}

func folder(t *testing.T, c combination) string {
	return namedFolder(t, c.kind+"-"+c.reaction+"-"+c.fault)
}

func namedFolder(t *testing.T, name string) string {
	if *keepFlag == "" {
		return imagetest.TempDir(t)
	}
	must(t, os.MkdirAll(*keepFlag, 0o755))
	dir, err := os.MkdirTemp(*keepFlag, name+"-")
	must(t, err)
	t.Log("kept in", dir)
	return dir
}

// write puts the files of a combination into dir, and returns the one that describes the system.
func (z zoo) write(t *testing.T, c combination, dir string) string {
	must(t, os.WriteFile(filepath.Join(dir, "plan.yaml"), []byte(scenarioInRounds(t, c)), 0o644))
	writeTests(t, dir, z.program, testCommands(c))
	file := systemFile(c, z.program)
	if c.file == "compose" {
		file = composeFile(c)
	}
	text, err := yaml.Marshal(file)
	must(t, err)
	name := "./" + c.file + ".yaml"
	must(t, os.WriteFile(filepath.Join(dir, name), text, 0o644))
	return name
}

// writeTests makes the folder of the test commands. Each calls the program with its arguments.
func writeTests(t *testing.T, dir, program string, commands map[string]string) {
	must(t, os.Mkdir(filepath.Join(dir, "tests"), 0o755))
	for name, args := range commands {
		script := fmt.Sprintf("#!/bin/sh\nexec %s %s\n", program, args)
		must(t, os.WriteFile(filepath.Join(dir, "tests", name), []byte(script), 0o755))
	}
}

// readAll returns the texts of the files in dir that match a pattern.
func readAll(t *testing.T, dir, pattern string) []string {
	files, err := filepath.Glob(filepath.Join(dir, pattern))
	must(t, err)
	var texts []string
	for _, file := range files {
		text, err := os.ReadFile(file)
		must(t, err)
		texts = append(texts, string(text))
	}
	return texts
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

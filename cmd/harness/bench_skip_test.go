package main

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"whitewater/internal/runfolder"
	"whitewater/internal/system/image/imagetest"
)

// BenchmarkSkip measures what a skip adds to a run, and looks for time-outs that it causes.
func BenchmarkSkip(b *testing.B) {
	if flag.Lookup("test.benchtime").Value.String() != "1x" {
		b.Skip("takes minutes: run it with -benchtime 1x")
	}
	harness, dir := filepath.Join(binaryFolder(b), "harness"), imagetest.TempDir(b)
	writeForBenchmark(b, filepath.Join(dir, "tests/finally_nothing"), "#!/bin/sh\n")
	worker := func(name, command string) string {
		writeForBenchmark(b, filepath.Join(dir, name+".yaml"), fmt.Sprintf("{name: %s, tests: tests, roles: {worker: {command: %s}}}", name, command))
		return filepath.Join(dir, name+".yaml")
	}
	postgres, _ := filepath.Abs("../../found/postgres/single.yaml")
	python := worker("python", `[python3, -c, "import time\nwhile True: time.sleep(1)"]`)
	for _, c := range []struct{ name, system, skip string }{
		{"python", python, "1h"},
		{"node", worker("node", `[node, -e, "setInterval(() => {}, 1000)"]`), "1h"},
		{"postgres", postgres, "1h"},
		{"redis", "redis", "1h"},
		{"redis-stride", "redis", "{for: 1h, stride: 1s}"},
		{"etcd", "etcd", "5m"},
	} {
		b.Run(c.name, func(b *testing.B) {
			run := func(skip string) (runfolder.Result, float64) {
				plan := "{name: idle, timeline: [await: {ops: 20}, skip: %s, await: {ops: 20}], expect: {ok: {put: 1}}}"
				writeForBenchmark(b, filepath.Join(dir, "idle.yaml"), fmt.Sprintf(plan, skip))
				return passingRun(b, harness, "test", c.system, filepath.Join(dir, "idle.yaml"), "--machines=on")
			}
			_, without := run("1ms")
			result, with := run(c.skip)
			b.ReportMetric(with-without, "cpu-s")
			b.ReportMetric(float64(result.Skips[0].To-result.Skips[0].From)/1e9, "s")
			b.ReportMetric(float64(max(0, result.Elections-1)), "elections")
			b.ReportMetric(0, "ns/op")
		})
	}
	for _, spinners := range []int{0, 2 * runtime.NumCPU()} {
		b.Run(fmt.Sprint("requests-beside-spinners-", spinners), func(b *testing.B) {
			for range spinners {
				spin(b)
			}
			result, _ := passingRun(b, harness, skipProject(b, "[skip: 4h15m]", "", "ask, a", "ask, localhost")...) // a late answer ends a node
			answered := 0
			for _, node := range []string{"b", "c"} {
				said, _ := os.ReadFile(filepath.Join(result.Folder, node, "stdout.log"))
				answered += strings.Count(string(said), "answered")
			}
			b.ReportMetric(float64(answered), "requests")
		})
	}
}

// spin keeps a processor busy until the end of a benchmark.
func spin(b *testing.B) {
	cmd := exec.CommandContext(b.Context(), "sh", "-c", "while :; do :; done")
	if err := cmd.Start(); err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { _ = cmd.Wait() })
}

// passingRun returns the result of the only run that the arguments ask for, and its CPU-seconds. Those of the host are
// only sampled, and miss work that begins at each tick.
func passingRun(b *testing.B, harness string, args ...string) (runfolder.Result, float64) {
	out, before := imagetest.TempDir(b), busyTime(b)
	cmd := exec.Command(harness, append(args, "--tries=1", "--out", out)...)
	said, err := cmd.CombinedOutput()
	used := busyTime(b) - before
	found, _ := filepath.Glob(filepath.Join(out, "*", "*", "result.json"))
	if err != nil || len(found) == 0 {
		b.Fatalf("%v: %s", err, said)
	}
	result, err := (&runfolder.Folder{Dir: filepath.Dir(found[0])}).Result()
	if err != nil {
		b.Fatal(err)
	}
	return result, max(used, (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds())
}

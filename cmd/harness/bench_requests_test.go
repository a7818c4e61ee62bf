package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/prometheus/procfs"

	"whitewater/cmd/cmdtest"
	"whitewater/internal/system/image/imagetest"
)

const floodedRedis = `
name: flooded
roles:
  db: {command: [redis-server, --bind, "${host}", --protected-mode, "no", --save, ""], ports: {client: 6379}}
tests: {folder: tests, timeout: 10m}
`

// BenchmarkRecording does a fixed amount of work with the harness, and with a build that does not watch requests. The flood is the worst
// case: its server and its client do almost nothing for a request.
func BenchmarkRecording(b *testing.B) {
	if flag.Lookup("test.benchtime").Value.String() != "1x" {
		b.Skip("takes minutes: run it with -benchtime 1x")
	}
	bin, dir := binaryFolder(b), imagetest.TempDir(b)
	orders, _ := filepath.Abs("../../examples/orders/orders.yaml")
	watching, blind := filepath.Join(bin, "harness"), buildBlind(b, dir)
	writeForBenchmark(b, filepath.Join(dir, "flooded.yaml"), floodedRedis)
	writeForBenchmark(b, filepath.Join(dir, "calm.yaml"), "{name: calm, needs: tests, timeline: [{await: {ops: 100}}]}")
	writeForBenchmark(b, filepath.Join(dir, "tests/finally_nothing"), "#!/bin/sh\n")
	// run returns the CPU-seconds of all processes, and the megabytes of the largest.
	run := func(b *testing.B, harness, system, work string, times int) (cpu, peak float64) {
		writeForBenchmark(b, filepath.Join(dir, "tests/singleton_driver_work"), "#!/bin/sh\n"+fmt.Sprintf(work, times))
		cmd := exec.Command(harness, "test", system, "./calm.yaml", "--tests", "tests", "--tries", "1")
		cmd.Dir, cmd.Env = dir, append(os.Environ(), "PATH="+bin+":"+os.Getenv("PATH"))
		before := busyTime(b)
		if said, err := cmd.CombinedOutput(); err != nil {
			b.Fatalf("%v: %s", err, said)
		}
		return busyTime(b) - before, float64(cmd.ProcessState.SysUsage().(*syscall.Rusage).Maxrss) / 1000
	}
	for _, c := range []struct {
		name, system, work string
		times              int
	}{
		{"orders", orders, `curl -fsS --noproxy '*' -X POST "http://$WHITEWATER_API_ADDR_HTTP/orders/cart[1-%d]" >/dev/null`, 200},
		{"flood", "./flooded.yaml", `redis-benchmark -q -h "$WHITEWATER_DB_HOST" -c 8 -t set -r 1000 -n %d`, 30_000},
	} {
		b.Run(c.name, func(b *testing.B) {
			var ratios, peaks []float64
			for range 5 {
				with, peak := run(b, watching, c.system, c.work, c.times)
				without, _ := run(b, blind, c.system, c.work, c.times)
				ratios, peaks = append(ratios, with/without), append(peaks, peak)
			}
			slices.Sort(ratios)
			slices.Sort(peaks)
			_, large := run(b, watching, c.system, c.work, 10*c.times)
			b.ReportMetric(ratios[2], "cpu-ratio")
			b.ReportMetric(peaks[2], "MB")
			b.ReportMetric(large, "MB-tenfold")
			b.ReportMetric(0, "ns/op")
		})
	}
}

// busyTime returns the CPU-seconds of the whole host. The times of the harness's children lack those of processes that were killed as orphans.
func busyTime(b *testing.B) float64 {
	proc, openErr := procfs.NewDefaultFS()
	stat, err := proc.Stat()
	if err := errors.Join(openErr, err); err != nil {
		b.Fatal(err)
	}
	return stat.CPUTotal.User + stat.CPUTotal.Nice + stat.CPUTotal.System + stat.CPUTotal.SoftIRQ
}

// buildBlind builds a harness whose switch has no watcher.
func buildBlind(b *testing.B, dir string) string {
	const source, line = "../../internal/network/lan/watch.go", "l.watcher = w"
	text, err := os.ReadFile(source)
	if !strings.Contains(string(text), line) {
		b.Fatalf("%s lacks %q (%v)", source, line, err)
	}
	changed, overlay, program := filepath.Join(dir, "watch.go"), filepath.Join(dir, "overlay.json"), filepath.Join(dir, "blind")
	writeForBenchmark(b, changed, strings.Replace(string(text), line, "", 1))
	writeForBenchmark(b, overlay, fmt.Sprintf(`{"Replace": {%q: %q}}`, source, changed))
	if said, err := cmdtest.Go(b, "build", "-overlay", overlay, "-o", program, ".").CombinedOutput(); err != nil {
		b.Fatalf("%v: %s", err, said)
	}
	return program
}

func writeForBenchmark(b *testing.B, path, text string) {
	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, []byte(text), 0o755)); err != nil {
		b.Fatal(err)
	}
}

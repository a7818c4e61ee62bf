package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"
	"time"

	"whitewater/pkg/harness/load"
)

const harnessClients = 16

// harnessScenario takes the number of clients and the number of operations.
const harnessScenario = `name: bench
description: Operations without a rate limit and without faults.
load: {clients: %d}
timeline:
  - await: {ops: %d}
    within: 10m
expect: {ok: {get: 1}}
`

// harnessRun is what one run of the harness took. Memory is the peak of the harness's own process, in megabytes.
type harnessRun struct {
	perSecond             float64
	recordingMB, judgedMB float64
	recording, judged     time.Duration // from the start of the process
}

// compareHarness prints a row for each number of operations. Plain clients run before and after the harness, and their mean counts.
func compareHarness(ctx context.Context, o options) error {
	fmt.Println("| operations | per second | plain HTTP, same mix | of that | plain HTTP, writes | of that | recording: MB | s | with verdict and report: MB | s |")
	fmt.Println(strings.Repeat("| --- ", 10) + "|")
	for _, ops := range o.ops {
		mixedBefore, writesBefore, err := plainRates(ctx, o)
		if err != nil {
			return err
		}
		h, err := measureHarness(ctx, o, ops)
		if err != nil {
			return fmt.Errorf("%d operations: %w", ops, err)
		}
		mixedAfter, writesAfter, err := plainRates(ctx, o)
		if err != nil {
			return err
		}
		mixed, writes := (mixedBefore+mixedAfter)/2, (writesBefore+writesAfter)/2
		fmt.Printf("| %d | %.0f | %.0f | %.2f | %.0f | %.2f | %.0f | %.0f | %.0f | %.0f |\n", ops, h.perSecond, mixed, h.perSecond/mixed,
			writes, h.perSecond/writes, h.recordingMB, h.recording.Seconds(), h.judgedMB, h.judged.Seconds())
	}
	return nil
}

// plainRates measures the operations a second of plain HTTP clients on a fresh cluster without a proxy.
func plainRates(ctx context.Context, o options) (mixed, writes float64, err error) {
	c, err := httpOf(o.raftnode).start(ctx)
	if err != nil {
		return 0, 0, err
	}
	defer func() { err = c.stop(err) }()
	t, err := c.connect(harnessClients)
	if err != nil {
		return 0, 0, err
	}
	defer t.close()
	ctx, cancel := context.WithTimeout(ctx, patience+2*o.duration)
	defer cancel()
	if _, err := t.work(ctx, Load{Clients: harnessClients, Count: fewKeys}); err != nil {
		return 0, 0, fmt.Errorf("warm up plain clients: %w", err)
	}
	l := Load{Clients: harnessClients, Duration: o.duration}
	m, mixedErr := l.run(ctx, &partlyReading{store: t.(store)})
	w, writesErr := t.work(ctx, l)
	return m.PerSecond, w.PerSecond, errors.Join(mixedErr, writesErr)
}

// partlyReading turns two of five writes into reads, which is the share of reads in the harness's default mix.
type partlyReading struct {
	store
	count atomic.Int64
}

func (s *partlyReading) put(ctx context.Context, key string, value []byte) error {
	if s.count.Add(1)%5 < 2 {
		return s.get(ctx, key)
	}
	return s.store.put(ctx, key, value)
}

// measureHarness runs the harness once. A run that does not pass is an error, and its folder stays.
func measureHarness(ctx context.Context, o options, ops int) (h harnessRun, err error) {
	dir, err := os.MkdirTemp("", "bench-")
	if err != nil {
		return h, err
	}
	scenario, out := filepath.Join(dir, "bench.yaml"), filepath.Join(dir, "runs")
	if err := os.WriteFile(scenario, fmt.Appendf(nil, harnessScenario, harnessClients, ops), 0o600); err != nil {
		return h, err
	}
	var printed bytes.Buffer
	p := exec.CommandContext(ctx, o.harness, "run", "--nodes-bin", filepath.Dir(o.raftnode), "--out", out, "--tries", "1", scenario)
	p.Stdout, p.Stderr = &printed, &printed
	p.Cancel = func() error { return p.Process.Signal(os.Interrupt) } // so that it ends its nodes
	if err := h.watch(p, out); err != nil {
		return h, fmt.Errorf("%s: %w\n%s", o.harness, err, &printed)
	}
	if h.perSecond, err = recordedRate(runFile(out, "history.jsonl")); err != nil {
		return h, err
	}
	return h, os.RemoveAll(dir)
}

// watch runs the harness, and samples its peak memory until it ends. The recording is over when its log names the phase "judge".
func (h *harnessRun) watch(p *exec.Cmd, out string) error {
	began := time.Now()
	if err := p.Start(); err != nil {
		return fmt.Errorf("%w: make bench-harness builds it", err)
	}
	ended := make(chan error, 1)
	go func() { ended <- p.Wait() }()
	ticker := time.NewTicker(20 * time.Millisecond)
	defer ticker.Stop()
	for recording := true; ; {
		select {
		case err := <-ended:
			h.judged = time.Since(began)
			return err
		case <-ticker.C:
		}
		h.judgedMB = max(h.judgedMB, peakMemory(p.Process.Pid))
		if recording {
			h.recordingMB, h.recording = h.judgedMB, time.Since(began)
			log, _ := os.ReadFile(runFile(out, "harness.log")) // it does not exist at first
			recording = !bytes.Contains(log, []byte("phase=judge"))
		}
	}
}

// runFile returns the path of a file of the only run below out, or "" if there is none yet.
func runFile(out, name string) string {
	paths, _ := filepath.Glob(filepath.Join(out, "*", "*", name)) // only a bad pattern fails
	if len(paths) == 0 {
		return ""
	}
	return paths[0]
}

// peakMemory returns the most megabytes that a process has had in memory, or 0 if it has ended.
func peakMemory(pid int) float64 {
	status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	_, rest, _ := strings.Cut(string(status), "VmHWM:")
	var kibibytes float64
	_, _ = fmt.Sscan(rest, &kibibytes)
	return kibibytes * 1024 / 1e6
}

// recordedRate returns the acknowledged operations a second in a run's history, without the final reads.
func recordedRate(history string) (float64, error) {
	file, err := os.Open(history)
	if err != nil {
		return 0, fmt.Errorf("the run's history: %w", err)
	}
	defer file.Close()
	count, first, last := 0, int64(math.MaxInt64), int64(0)
	for lines := json.NewDecoder(file); lines.More(); {
		var op load.Operation
		if err := lines.Decode(&op); err != nil {
			return 0, fmt.Errorf("%s: %w", history, err)
		}
		if op.Outcome == load.OK && !op.Final {
			count, first, last = count+1, min(first, op.Call), max(last, op.Return)
		}
	}
	return float64(count) / time.Duration(last-first).Seconds(), nil
}

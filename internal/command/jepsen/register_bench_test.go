package jepsen

import (
	"cmp"
	"fmt"
	"io"
	"runtime/metrics"
	"slices"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"

	"whitewater/internal/check"
	"whitewater/internal/check/checktest"
	"whitewater/internal/check/linear"
	"whitewater/internal/check/linear/lineartest"
	"whitewater/pkg/harness/load"
)

// BenchmarkRegisters has the histories of Jepsen's register test. The harness reads each from a file, judges it and writes the report.
// The check alone and porcupine only judge it, from memory; where "decided" is 0, it has reached a limit.
func BenchmarkRegisters(b *testing.B) {
	for _, c := range []struct {
		name string
		lineartest.Config
	}{
		{"1-key/100000", lineartest.Config{Operations: 100_000}},
		{"1-key/1000000", lineartest.Config{Operations: 1_000_000}},
		{"10000-keys-time-outs/1000000", lineartest.Config{Operations: 1_000_000, PerKey: 100, TimeOuts: 0.05}},
	} {
		b.Run(c.name+"/harness", func(b *testing.B) { benchmarkRegisterFile(b, c.Config) })
		b.Run(c.name+"/check-alone", func(b *testing.B) { benchmarkCheckAlone(b, c.Config) })
		b.Run(c.name+"/porcupine", func(b *testing.B) { benchmarkPorcupine(b, c.Config) })
	}
	hard := lineartest.Config{Operations: 1_000_000, TimeOuts: 0.05, Stale: true}
	b.Run("1-key-time-outs-stale/1000000/harness", func(b *testing.B) { benchmarkRegisterFile(b, hard) })
}

// writeRegisters writes a history as Jepsen does. The times of lineartest count the entries.
func writeRegisters(w io.Writer, c lineartest.Config) {
	entries := make([]string, 2*c.Operations+1)
	for op := range lineartest.Operations(c) {
		entry := func(kind, read string) string {
			f, value := "read", cmp.Or(read, "nil")
			switch op.Kind {
			case load.Put:
				f, value = "write", op.Input
			case load.CAS:
				f, value = "cas", "["+op.ExpectValue+" "+op.Input+"]"
			}
			if c.PerKey > 0 {
				value = "[" + op.Key + " " + value + "]"
			}
			return fmt.Sprintf(":type :%s, :process %s, :f :%s, :value %s", kind, op.Client, f, value)
		}
		entries[op.Call] = entry("invoke", "")
		switch op.Outcome {
		case load.OK:
			entries[op.Return] = entry("ok", op.Output)
		case load.Failed:
			entries[op.Return] = entry("fail", "")
		default:
			entries[op.Ended()] = entry("info", "")
		}
	}
	for i, entry := range entries[1:] {
		fmt.Fprintf(w, "{:index %d, :time %d, %s}\n", i, i*10_000, entry)
	}
}

func benchmarkRegisterFile(b *testing.B, c lineartest.Config) {
	want := check.Pass
	if c.Stale {
		want = check.Fail
	}
	benchmarkFile(b, "cas-register", want, func(w io.Writer) { writeRegisters(w, c) })
}

func benchmarkCheckAlone(b *testing.B, c lineartest.Config) {
	run := &check.Run{History: slices.AppendSeq(make([]load.Operation, 0, c.Operations), lineartest.Operations(c))}
	defer checktest.Measure(b)()
	for b.Loop() {
		if f := linear.Check().Judge(b.Context(), run); f.Verdict != check.Pass {
			b.Fatal(f.Summary)
		}
	}
}

// The limits of porcupine.
const (
	porcupineTime = time.Minute
	porcupineHeap = 4 << 30
)

// transition is an operation for porcupine. A value is -1 if there is none.
type transition struct {
	kind          load.Kind
	needs, writes int
	timedOut      bool
}

func transitions(c lineartest.Config) (byKey [][]porcupine.Operation) {
	number := func(text string) int {
		n, _ := strconv.Atoi(cmp.Or(text, "-1")) // lineartest writes only numbers
		return n
	}
	byKey = make([][]porcupine.Operation, c.Operations/cmp.Or(c.PerKey, c.Operations))
	for op := range lineartest.Operations(c) {
		if key := number(op.Key); op.Outcome != load.Failed {
			in := transition{op.Kind, number(op.Output + op.ExpectValue), number(op.Input), op.Outcome == load.Unknown}
			byKey[key] = append(byKey[key], porcupine.Operation{Input: in, Call: op.Call, Return: op.Return})
		}
	}
	return byKey
}

func benchmarkPorcupine(b *testing.B, c lineartest.Config) {
	byKey := transitions(c)
	var full atomic.Bool
	model := porcupine.Model{
		Partition: func([]porcupine.Operation) [][]porcupine.Operation { return byKey },
		Init:      func() any { return -1 },
		Hash:      func(state any) uint64 { return uint64(state.(int)) },
		Step: func(state, input, _ any) (bool, any) {
			switch in := input.(transition); {
			case full.Load():
				return false, state
			case in.kind == load.Put || in.kind == load.CAS && in.needs == state:
				return true, in.writes
			default:
				return in.needs == state || in.timedOut, state
			}
		},
	}
	go func() {
		heap, ticker := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}, time.NewTicker(10*time.Millisecond)
		defer ticker.Stop()
		for ; b.Context().Err() == nil && !full.Load(); <-ticker.C {
			metrics.Read(heap)
			full.Store(heap[0].Value.Uint64() > porcupineHeap)
		}
	}()
	defer checktest.Measure(b)()
	var results []porcupine.CheckResult
	for b.Loop() {
		results = append(results, porcupine.CheckOperationsTimeout(model, nil, porcupineTime))
	}
	if slices.Contains(results, porcupine.Illegal) && !full.Load() {
		b.Fatal("porcupine says that the history is not linearizable")
	}
	b.ReportMetric(map[bool]float64{true: 1}[results[0] == porcupine.Ok], "decided")
}

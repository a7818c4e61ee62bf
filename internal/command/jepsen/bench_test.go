package jepsen

import (
	"bufio"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strconv"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/check/checktest"
	"whitewater/internal/report/page"
)

// writeAppends writes transactions of 1 to 4 micro-operations, in rounds of 10 concurrent ones. As in Jepsen, 10 keys are in use at a
// time, and each is replaced after 32 appends. With stale, a last transaction misses all appends to the first key.
func writeAppends(w io.Writer, n int, stale bool) {
	random, keys, lists, lengths := rand.New(rand.NewPCG(1, 1)), [10]int{0, 1, 2, 3, 4, 5, 6, 7, 8, 9}, [10][]byte{}, [10]int{}
	index := 0
	entry := func(kind string, process int, value []byte) {
		fmt.Fprintf(w, "{:index %d, :time %d, :type :%s, :process %d, :f :txn, :value [%s]}\n", index, index*10_000, kind, process, value)
		index++
	}
	for range n / 10 {
		var done [10][]byte
		for p := range done {
			var invoked []byte
			for range 1 + random.IntN(4) {
				k := random.IntN(10)
				if random.IntN(2) == 0 {
					invoked, done[p] = fmt.Appendf(invoked, "[:r %d nil] ", keys[k]), fmt.Appendf(done[p], "[:r %d [%s]] ", keys[k], lists[k])
					continue
				}
				lengths[k]++
				part := fmt.Sprintf("[:append %d %d] ", keys[k], lengths[k])
				invoked, done[p], lists[k] = append(invoked, part...), append(done[p], part...), fmt.Appendf(lists[k], "%d ", lengths[k])
				if lengths[k] == 32 {
					keys[k], lists[k], lengths[k] = keys[k]+10, nil, 0
				}
			}
			entry("invoke", p, invoked)
		}
		for p, value := range done {
			entry("ok", p, value)
		}
	}
	if stale {
		entry("invoke", 0, []byte("[:r 0 nil]"))
		entry("ok", 0, []byte("[:r 0 []]"))
	}
}

// BenchmarkListAppendFile reads a file, judges it as strict serializable and writes the report.
func BenchmarkListAppendFile(b *testing.B) {
	for _, n := range []int{100_000, 1_000_000} {
		for _, want := range []check.Verdict{check.Pass, check.Fail} {
			b.Run(strconv.Itoa(n)+"/"+string(want), func(b *testing.B) {
				benchmarkFile(b, "list-append", want, func(w io.Writer) { writeAppends(w, n, want == check.Fail) })
			})
		}
	}
}

// benchmarkFile measures the way from a file to its report.
func benchmarkFile(b *testing.B, model string, want check.Verdict, write func(io.Writer)) {
	must := func(err error) {
		if err != nil {
			b.Fatal(err)
		}
	}
	file, err := os.Create(filepath.Join(b.TempDir(), "history.edn"))
	must(err)
	defer file.Close()
	w := bufio.NewWriter(file)
	write(w)
	must(w.Flush())
	size, err := file.Seek(0, io.SeekCurrent)
	must(err)
	defer checktest.Measure(b)()
	var report countingWriter
	for b.Loop() {
		j, err := Judge(b.Context(), io.NewSectionReader(file, 0, size), Options{Model: model})
		must(err)
		if j.Finding.Verdict != want {
			b.Fatal(j.Finding.Summary)
		}
		must(page.Write(&report, j.View(j.Result())))
	}
	b.ReportMetric(float64(size)/1e6, "file-MB")
	b.ReportMetric(float64(report)/1e6/float64(b.N), "report-MB")
}

type countingWriter int

func (c *countingWriter) Write(p []byte) (int, error) {
	*c += countingWriter(len(p))
	return len(p), nil
}

package export_test

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"whitewater/internal/report/export"
	"whitewater/internal/report/page"
	"whitewater/internal/report/view"
	"whitewater/internal/runfolder"
)

// BenchmarkLongRun makes the report and both exports of a run with three nodes. Half of its operations are writes, and each node logs
// four events for every four of them. peak-MB is all memory that the process has taken from the system so far.
func BenchmarkLongRun(b *testing.B) {
	for _, operations := range []int{100_000, 1_000_000} {
		b.Run(fmt.Sprint(operations), func(b *testing.B) {
			dir := longRun(b, operations)
			for b.Loop() {
				run, err := view.Read(dir)
				if err != nil || len(run.Nodes) != 3 || len(run.Nodes[2].Commit) < 1000 {
					b.Fatalf("the events were not read: %v", err)
				}
				err = errors.Join(page.Write(io.Discard, run), export.WriteTrace(io.Discard, run))
				histories, readErr := export.ReadHistories(dir)
				for _, h := range histories {
					err = errors.Join(err, h.Write(io.Discard))
				}
				if err = errors.Join(err, readErr); err != nil {
					b.Fatal(err)
				}
			}
			var memory runtime.MemStats
			runtime.ReadMemStats(&memory)
			b.ReportMetric(float64(memory.Sys)/1e6, "peak-MB")
		})
	}
}

func longRun(b *testing.B, operations int) string {
	const step = 100_000 // nanoseconds between two operations
	folder := runfolder.Folder{Dir: b.TempDir()}
	write := func(name string, lines int, line func(w io.Writer, i int)) {
		if err := os.MkdirAll(filepath.Dir(folder.Path(name)), 0o755); err != nil {
			b.Fatal(err)
		}
		file, err := os.Create(folder.Path(name))
		if err != nil {
			b.Fatal(err)
		}
		w := bufio.NewWriter(file)
		for i := range lines {
			line(w, i)
		}
		if err := errors.Join(w.Flush(), file.Close()); err != nil {
			b.Fatal(err)
		}
	}
	write(runfolder.HistoryFile, operations, func(w io.Writer, i int) {
		fmt.Fprintf(w, `{"id":%d,"client":"c%d","key":"r%d",%s:"value-%d","revision":%d,"index":%[6]d,"term":1,"call":%d,"return":%d,"outcome":"ok",`+
			`"attempts":[{"node":"n1","url":"http://127.0.0.1:10000","call":%[7]d,"return":%[8]d,"status":200,"outcome":"ok"}]}`+"\n",
			i+1, i%16, i/1000, []string{`"kind":"put","input"`, `"kind":"get","found":true,"output"`}[i%2], i/2, i/2+1, (i+1)*step, (i+9)*step)
	})
	for _, node := range []string{"n1", "n2", "n3"} {
		write(node+"/stderr.log", 0, nil)
		write(node+"/events.jsonl", operations/2, func(w io.Writer, i int) {
			fmt.Fprintf(w, `{"seq":%d,"inc":"a","mono":%d,"node":%q,"term":1,"event":%q,"first":%d,"last":%d,"entries":[[1,11],[1,12],[1,13],[1,14]]}`+"\n",
				i+1, 2*(i+1)*step, node, []string{"append", "durable", "commit", "apply"}[i%4], i/4*4+1, i/4*4+4)
		})
	}
	end := int64(operations) * step
	if err := folder.WriteResult(runfolder.Result{Verdict: "pass", Clock: 1, Start: 1, End: end, Seconds: float64(end) / 1e9}); err != nil {
		b.Fatal(err)
	}
	return folder.Dir
}

package export_test

import (
	"bytes"
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"whitewater/internal/report/export"
	"whitewater/internal/report/page"
	"whitewater/internal/report/view"
	"whitewater/internal/runfolder/runfoldertest"
)

// The run folders of every release open whole, and can be shown and exported.
func TestRunsOfReleases(t *testing.T) {
	for _, stored := range runfoldertest.Runs() {
		t.Run(stored.Name, func(t *testing.T) {
			dir := stored.Unpack(t)
			run, err := view.Read(dir)
			if err != nil {
				t.Fatal(err)
			}
			caughtBy := stored.Failed
			if stored.Verdict == "fail" {
				caughtBy = "" // the scenario expected no failure
			}
			if string(run.Verdict) != stored.Verdict || run.CaughtBy != caughtBy || len(run.Nodes) == 0 || run.Description == "" {
				t.Errorf("verdict %s, caught by %q, %d nodes, description %q", run.Verdict, run.CaughtBy, len(run.Nodes), run.Description)
			}
			if err := page.Write(io.Discard, run); err != nil {
				t.Error(err)
			}
			var trace bytes.Buffer
			if err := export.WriteTrace(&trace, run); err != nil || !json.Valid(trace.Bytes()) {
				t.Errorf("the trace is not JSON: %v", err)
			}
			lines, err := os.ReadFile(filepath.Join(dir, "history.jsonl"))
			if err != nil {
				t.Fatal(err)
			}
			operations, start, err := view.History(dir)
			if want := bytes.Count(lines, []byte("\n")); err != nil || len(operations) != want {
				t.Errorf("%d operations, want %d: %v", len(operations), want, err)
			}
			hasKeys := len(operations) > 0 && !strings.HasSuffix(stored.Name, "-skip") // test commands and locks are not exported
			if hasKeys && len(export.Histories(operations, start)) == 0 {
				t.Error("no history for Jepsen")
			}
		})
	}
}

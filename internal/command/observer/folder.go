package observer

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"whitewater/internal/base/plural"
	"whitewater/internal/base/shell"
	"whitewater/internal/check"
	"whitewater/internal/check/raft"
	"whitewater/internal/launch"
	"whitewater/internal/report/page"
	"whitewater/internal/report/terminal"
	"whitewater/internal/report/view"
	"whitewater/internal/runfolder"
)

// createFolder makes the folder for --out, before the cluster is watched for a long time. It returns "" without that flag.
func createFolder(out string) (string, error) {
	if out == "" {
		return "", nil
	}
	folder, err := launch.CreateNew(out, launch.ObservationName)
	if err != nil {
		return "", shell.Usage("--out %s: %w: choose a folder that you can create or write to", out, err)
	}
	return folder, nil
}

// resultOf returns an observation in the form of a scenario's result.
func resultOf(seen *observation, findings []check.Finding, folder string) runfolder.Result {
	run := seen.run
	took := time.Duration(run.End - run.Start)
	result := runfolder.Result{
		Scenario: "observe", Verdict: check.Worst(findings), Summary: strings.TrimPrefix(conclusion(findings), "verdict: "), Findings: findings,
		Description: fmt.Sprintf("The harness watched %s that it had not started.", plural.Count(len(seen.nodes), "node")),
		Again:       shell.Join(append([]string{shell.Program()}, os.Args[1:]...)...), Folder: folder, Interrupted: seen.interrupted,
		Started: time.Now().Add(-took), Seconds: took.Seconds(), Clock: run.Start, Start: run.Start, End: run.End,
		Load: map[string]int{"put": seen.writes.acknowledged}, Faults: []check.Fault{},
		HeartbeatPeak: raft.HeartbeatPeak(run.Samples), Committed: int(seen.commitAt(run.End) - seen.commitAt(run.Start)),
		Churn: seen.churn, Reigns: seen.reigns, WriteGap: max(0, seen.writes.longestGap-pollInterval), // the writer rests between two writes
	}
	for _, f := range findings {
		for _, note := range f.Notes {
			result.Warnings = append(result.Warnings, runfolder.Warning{Check: f.Check, Text: note})
		}
	}
	result.Story = "The cluster broke no rule, and had a leader at the end."
	if i := slices.IndexFunc(findings, func(f check.Finding) bool { return f.Verdict == result.Verdict }); result.Verdict != check.Pass {
		result.Story = findings[i].Check + ": " + cmp.Or(findings[i].Summary, findings[i].Measured) + "."
	}
	return result
}

// writeFolder writes the page, result.json and junit.xml, and returns the path of the page.
func writeFolder(seen *observation, result runfolder.Result) (string, error) {
	run := view.Observed(result, seen.run.Samples)
	write := func(name string, content func(io.Writer) error) error {
		return launch.WriteFile(filepath.Join(result.Folder, name), content)
	}
	return filepath.Join(result.Folder, runfolder.ReportFile), errors.Join(
		write(runfolder.ReportFile, func(w io.Writer) error { return page.Write(w, run) }),
		write(runfolder.ResultFile, func(w io.Writer) error { return json.NewEncoder(w).Encode(runfolder.AsWritten(result)) }),
		write("junit.xml", func(w io.Writer) error { return terminal.WriteJUnit(w, []runfolder.Result{result}) }),
	)
}

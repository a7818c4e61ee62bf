package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/page"
	"whitewater/pkg/harness/report"
	"whitewater/pkg/harness/scenario"
	"whitewater/pkg/harness/view"
)

// Each scenario's folder has a reportFile. A run of several scenarios also has an indexFile, which lists the reports.
const (
	reportFile = runfolder.ReportFile
	indexFile  = "index.html"
)

// writeReport writes the report of one scenario and notes it in the result. A report that cannot be written does not change the verdict.
func writeReport(result *scenario.Result, terminal *report.Terminal) {
	story, err := writePage(result.Folder)
	if err != nil {
		terminal.Warn("no report: " + err.Error())
		return
	}
	result.Report, result.Story = filepath.Join(result.Folder, reportFile), story
}

// writePage writes the report of the run in a folder, and returns the run in one sentence.
func writePage(dir string) (story string, err error) {
	run, err := view.Read(dir)
	if err != nil {
		return "", err
	}
	return run.Story, writeFile(filepath.Join(dir, reportFile), func(w io.Writer) error { return page.Write(w, run) })
}

// summarize writes the summary files of a whole run and prints the summary. In GitHub Actions, it also reports the results to GitHub.
func summarize(f runFlags, run page.Index, folder string, chosen []named, results []scenario.Result, terminal *report.Terminal) error {
	var where string
	var err error
	if f.sweep == nil {
		where = reportOf(run, folder, results, terminal)
	} else {
		where, err = compare(f, run, folder, chosen, results, terminal)
	}
	terminal.Skipped(f.skipped)
	terminal.Summary(results, where, run.Took)
	return errors.Join(err, writeJUnit(folder, results), tellGitHub(terminal, results, where, os.Getenv))
}

// reportOf returns the path to print at the end of a run. For a single scenario, this is its report. Otherwise reportOf writes a list of
// all reports and returns its path, or the folder if writing fails.
func reportOf(run page.Index, folder string, results []scenario.Result, terminal *report.Terminal) string {
	if len(results) == 1 && results[0].Report != "" {
		return results[0].Report
	}
	for _, r := range results {
		e := page.Entry{
			Name: r.Name(), Verdict: r.Verdict, Planted: r.Caught != nil, Story: r.Story, Summary: r.Summary, Seconds: r.Seconds, Seed: r.Seed, Again: r.Again,
		}
		if r.Report != "" {
			e.Link = filepath.ToSlash(filepath.Join(filepath.Base(r.Folder), reportFile))
		}
		run.Entries = append(run.Entries, e)
	}
	path := filepath.Join(folder, indexFile)
	if err := writeFile(path, func(w io.Writer) error { return page.WriteIndex(w, run) }); err != nil {
		terminal.Warn("cannot write the list of reports: " + err.Error())
		return folder
	}
	return path
}

// tellGitHub shows the results on the page of a GitHub Actions job: as annotations, and as the summary of its step.
func tellGitHub(terminal *report.Terminal, results []scenario.Result, where string, getenv func(string) string) error {
	if getenv("GITHUB_ACTIONS") == "true" {
		terminal.Annotate(results)
	}
	path := getenv("GITHUB_STEP_SUMMARY")
	if path == "" {
		return nil
	}
	file, err := os.OpenFile(path, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644)
	if err != nil {
		return fmt.Errorf("GITHUB_STEP_SUMMARY: %w", err)
	}
	return errors.Join(report.WriteMarkdown(file, results, where), file.Close())
}

// writeFile creates a file and calls write to fill it. After an error it removes the file, so that no partial report is left.
func writeFile(path string, write func(io.Writer) error) error {
	file, err := os.Create(path)
	if err != nil {
		return err
	}
	if err := errors.Join(write(file), file.Close()); err != nil {
		return errors.Join(fmt.Errorf("write %s: %w", path, err), os.Remove(path))
	}
	return nil
}

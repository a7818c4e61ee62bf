package launch

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"whitewater/internal/judge"
	"whitewater/internal/report/page"
	"whitewater/internal/report/terminal"
	"whitewater/internal/report/view"
	"whitewater/internal/runfolder"
)

// indexFile lists the reports of a run of several scenarios.
const indexFile = "index.html"

// WriteReport writes the report of one scenario and notes it in the result. A report that cannot be written does not change the verdict.
func WriteReport(result *runfolder.Result, screen *terminal.Terminal) {
	writeReport(result, isListed(result.Folder), screen)
}

func writeReport(result *runfolder.Result, hasIndex bool, screen *terminal.Terminal) {
	run, err := writePage(result.Folder, hasIndex)
	if err != nil {
		screen.Warn("no report: " + err.Error())
		return
	}
	result.Report, result.Story = filepath.Join(result.Folder, runfolder.ReportFile), run.Story
	result.Description = run.Description
	result.PlantedBug = run.PlantedBug
}

// WritePage writes the report of the run in a folder, and returns the run in one sentence.
func WritePage(dir string) (story string, err error) {
	run, err := writePage(dir, isListed(dir))
	if err != nil {
		return "", err
	}
	return run.Story, nil
}

func writePage(dir string, hasIndex bool) (*view.Run, error) {
	run, err := view.Read(dir)
	if err != nil {
		return nil, err
	}
	if hasIndex {
		run.Index = "../" + indexFile
	}
	return run, WriteFile(filepath.Join(dir, runfolder.ReportFile), func(w io.Writer) error { return page.Write(w, run) })
}

// isListed reports whether the folder of a run lies beside an index.
func isListed(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, "..", indexFile))
	return err == nil
}

// ReportMoved judges a run again in its new folder, so that its report has the right paths. It returns the run in one sentence.
func ReportMoved(dir, again string) (string, error) {
	folder, err := runfolder.Open(dir)
	if err != nil {
		return "", err
	}
	folder.Manifest.Again = fmt.Sprintf("%s --seed %d", again, folder.Manifest.Seed)
	if err := folder.WriteJSON(runfolder.ManifestFile, folder.Manifest); err != nil {
		return "", err
	}
	if _, err := judge.Rewrite(context.Background(), dir); err != nil {
		return "", err
	}
	return WritePage(dir)
}

// WriteIndex returns the path to print at the end of a run. For a single scenario, this is its report. Otherwise WriteIndex writes a list of
// all reports and returns its path, or the folder if writing fails.
func WriteIndex(run page.Index, folder string, results []runfolder.Result, screen *terminal.Terminal) string {
	if len(results) == 1 && results[0].Report != "" {
		return results[0].Report
	}
	for _, r := range results {
		e := page.EntryOf(r)
		if r.Report != "" {
			e.Link = linkTo(r)
		}
		run.Entries = append(run.Entries, e)
	}
	for _, total := range terminal.Totals(results) {
		run.Totals = append(run.Totals, page.Total(total))
	}
	run.Warnings = terminal.WarningLines(results...)
	return writeIndexPage(run, folder, screen)
}

func writeIndexPage(run page.Index, folder string, screen *terminal.Terminal) string {
	path := filepath.Join(folder, indexFile)
	if err := WriteFile(path, func(w io.Writer) error { return page.WriteIndex(w, run) }); err != nil {
		screen.Warn("cannot write the list of reports: " + err.Error())
		return folder
	}
	return path
}

func linkTo(r runfolder.Result) string { return filepath.Base(r.Folder) + "/" + runfolder.ReportFile }

// Summarize prints the summary of a whole run, and publishes it. "where" is the page with the results.
func Summarize(folder, where string, results []runfolder.Result, took time.Duration, screen *terminal.Terminal) error {
	screen.Summary(results, where, took)
	return Publish(folder, where, results, screen)
}

// Publish writes the results for a CI system: as JUnit, and in GitHub Actions also to GitHub.
func Publish(folder, where string, results []runfolder.Result, screen *terminal.Terminal) error {
	err := WriteFile(filepath.Join(folder, "junit.xml"), func(w io.Writer) error { return terminal.WriteJUnit(w, results) })
	return errors.Join(err, tellGitHub(screen, results, where))
}

// tellGitHub shows the results on the page of a GitHub Actions job: as annotations, and as the summary of its step.
func tellGitHub(screen *terminal.Terminal, results []runfolder.Result, where string) error {
	if os.Getenv("GITHUB_ACTIONS") == "true" {
		screen.Annotate(results)
	}
	path := os.Getenv("GITHUB_STEP_SUMMARY")
	if path == "" {
		return nil
	}
	file, err := os.OpenFile(path, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644)
	if err != nil {
		return fmt.Errorf("GITHUB_STEP_SUMMARY: %w", err)
	}
	return errors.Join(terminal.WriteMarkdown(file, results, where), file.Close())
}

// WriteFile creates a file and calls write to fill it. After an error it removes the file, so that no partial report is left.
func WriteFile(path string, write func(io.Writer) error) error {
	file, err := os.Create(path)
	if err != nil {
		return err
	}
	if err := errors.Join(write(file), file.Close()); err != nil {
		return errors.Join(fmt.Errorf("write %s: %w", path, err), os.Remove(path))
	}
	return nil
}

// StyleOf returns what an output can show.
func StyleOf(out io.Writer) terminal.Style {
	if file, ok := out.(*os.File); ok {
		return terminal.StyleOf(file, os.Getenv)
	}
	return terminal.Style{}
}

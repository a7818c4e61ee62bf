package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"

	"whitewater/internal/hunt/huntfolder"
	"whitewater/internal/hunt/huntpage"
	"whitewater/internal/runfolder"
	"whitewater/pkg/harness/report"
	"whitewater/pkg/harness/scenario"
)

// concludeHunt writes the page and the JUnit file of a hunt, prints its ending, and returns its exit code as an error. In GitHub Actions,
// it also reports the results to GitHub.
func concludeHunt(out io.Writer, folder *huntfolder.Folder) error {
	hunt, err := huntpage.Read(folder)
	if err != nil {
		return err
	}
	results := hunt.Results()
	return cmp.Or(errors.Join(
		writeFile(hunt.PagePath(), hunt.WritePage),
		folder.SaveSummary(hunt.Summary),
		writeJUnit(folder.Dir, results),
		tellGitHub(report.NewTerminal(out, report.Style{}), results, hunt.PagePath(), os.Getenv),
		hunt.WriteEnding(out),
	), exitOf(results))
}

// reportMoved judges a run again in its new folder, so that its report has the right paths. It returns the run in one sentence.
func reportMoved(dir, again string) (string, error) {
	folder, err := runfolder.Open(dir)
	if err != nil {
		return "", err
	}
	folder.Manifest.Again = fmt.Sprintf("%s --seed %d", again, folder.Manifest.Seed)
	if err := folder.WriteJSON(runfolder.ManifestFile, folder.Manifest); err != nil {
		return "", err
	}
	if _, err := scenario.Check(context.Background(), dir); err != nil {
		return "", err
	}
	return writePage(dir)
}

package hunt

import (
	"errors"
	"io"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaignview"
	"whitewater/internal/check"
	"whitewater/internal/launch"
	"whitewater/internal/report/terminal"
)

// concludeHunt writes the page and the JUnit file of a hunt, prints its ending, and returns its verdict. In GitHub Actions,
// it also reports the results to GitHub.
func concludeHunt(out io.Writer, folder *campaignfolder.Folder) (check.Verdict, error) {
	hunt, err := campaignview.Read(folder)
	if err != nil {
		return "", err
	}
	results := hunt.Results()
	return launch.Verdict(results), errors.Join(
		launch.WriteFile(hunt.PagePath(), hunt.WritePage),
		folder.SaveSummary(hunt.Summary),
		launch.Publish(folder.Dir, hunt.PagePath(), results, terminal.NewTerminal(out, terminal.Style{})),
		hunt.WriteEnding(out),
	)
}

// cutShort returns the verdict of a hunt that was interrupted. It has not searched for long enough to pass.
func cutShort(verdict check.Verdict) check.Verdict {
	if verdict == check.Pass {
		return check.Unknown
	}
	return verdict
}

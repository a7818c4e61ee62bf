package upgrade

import (
	"archive/zip"
	"os"
	"path/filepath"
	"testing"

	"whitewater/internal/hunt/huntfolder"
	"whitewater/pkg/harness/check"
	"whitewater/pkg/harness/scenario"
)

// The release has hunted for a planted bug, and has found it in its first run. hunt.zip is that folder, without pages and nodes' data.
func TestStored_Hunt(t *testing.T) {
	packed, err := zip.OpenReader("testdata/c19c431d/hunt.zip")
	must(t, err)
	defer packed.Close()
	dir := t.TempDir()
	must(t, os.CopyFS(dir, packed))
	stored, err := huntfolder.Open(dir)
	must(t, err)
	merged, err := huntfolder.Merge(filepath.Join(t.TempDir(), "merged"), []*huntfolder.Folder{stored}, "")
	must(t, err)

	for _, folder := range []*huntfolder.Folder{stored, merged} {
		summary, err := folder.Summary()
		must(t, err)
		equal(t, "verdict", summary.Verdict, check.Fail)
		equal(t, "runs, failed runs and causes", []int{summary.Runs, summary.Failed, len(summary.Failures)}, []int{1, 1, 1})
		for _, example := range []string{"found", "smallest"} {
			result, err := scenario.Check(t.Context(), filepath.Join(folder.Dir, huntfolder.FailurePath("linearizability"), example))
			must(t, err)
			equal(t, "today's verdict on the "+example+" run", result.Verdict, check.Fail)
		}
	}
}

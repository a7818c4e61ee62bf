package upgrade

import (
	"archive/zip"
	"os"
	"path/filepath"
	"testing"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/check"
	"whitewater/internal/judge"
)

// Each release has hunted for a planted bug until it found it. hunt.zip is that folder, without pages and nodes' data.
func TestStored_Hunt(t *testing.T) {
	t.Run("c19c431d", func(t *testing.T) {
		testHunt(t, "testdata/c19c431d/hunt.zip", "linearizability", 1, "found", "smallest")
	})
	t.Run("6b66484d", func(t *testing.T) {
		testHunt(t, "testdata/6b66484d/hunt.zip", "linearizability: write applied twice", 2, "found", "smallest")
	})
	t.Run("d6864e3f", func(t *testing.T) {
		testHunt(t, "testdata/d6864e3f/hunt.zip", "exactly-once: write applied twice", 2, "found", "smallest")
	})
	t.Run("bee8d125", func(t *testing.T) {
		testHunt(t, "testdata/bee8d125/hunt.zip", "command: finally_booked_once", 1, "found", "smallest")
	})
	t.Run("a388caaa", func(t *testing.T) {
		testHunt(t, "testdata/a388caaa/hunt.zip", chargedTwice, 2, "found") // a single fault is not shrunk
	})
}

func unpack(t *testing.T, archive string) string {
	t.Helper()
	packed, err := zip.OpenReader(archive)
	must(t, err)
	defer packed.Close()
	dir := t.TempDir()
	must(t, os.CopyFS(dir, packed))
	return dir
}

func testHunt(t *testing.T, archive, cause string, runs int, examples ...string) {
	stored, err := campaignfolder.Open(unpack(t, archive))
	must(t, err)
	merged, err := campaignfolder.Merge(filepath.Join(t.TempDir(), "merged"), []*campaignfolder.Folder{stored}, "")
	must(t, err)

	for _, folder := range []*campaignfolder.Folder{stored, merged} {
		summary, err := folder.Summary()
		must(t, err)
		equal(t, "verdict", summary.Verdict, check.Fail)
		equal(t, "runs, failed runs and causes", []int{summary.Runs, summary.Failed, len(summary.Failures)}, []int{runs, 1, 1})
		for _, example := range examples {
			result, err := judge.Rewrite(t.Context(), filepath.Join(folder.Dir, campaignfolder.FailurePath(cause), example))
			must(t, err)
			equal(t, "today's verdict on the "+example+" run", result.Verdict, check.Fail)
		}
	}
}

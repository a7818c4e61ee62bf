package judge

import (
	"path/filepath"
	"slices"
	"testing"

	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

// storedRuns returns real runs of a release, by names that say what happened in them.
func storedRuns(t *testing.T) map[string]*runfolder.Folder {
	t.Helper()
	dir, runs := unpack(t, "testdata/6b66484d.zip"), map[string]*runfolder.Folder{}
	paths, _ := filepath.Glob(filepath.Join(dir, "*"))
	for _, path := range paths {
		folder, err := runfolder.Open(path)
		if err != nil {
			t.Fatal(err)
		}
		runs[filepath.Base(path)] = folder
	}
	return runs
}

func failedChecks(r runfolder.Result) (names []string) {
	for _, f := range r.Findings {
		if f.Verdict == check.Fail {
			names = append(names, f.Check)
		}
	}
	slices.Sort(names)
	return names
}

func TestFolder_KeepsTheVerdictsOfStoredRuns(t *testing.T) {
	for name, folder := range storedRuns(t) {
		then, err := folder.Result()
		if err != nil {
			t.Fatal(err)
		}
		if wrongly := map[string]string{"assertion-before-slow-disk": "assertions", "panic-before-slow-disk": "node-output"}[name]; wrongly != "" {
			then.Verdict, then.Findings = check.Fail, []check.Finding{{Check: wrongly, Verdict: check.Fail}} // the release let these pass
		}
		now, err := Folder(t.Context(), folder)
		if err != nil || now.Verdict != then.Verdict || !slices.Equal(failedChecks(now), failedChecks(then)) {
			t.Errorf("%s was %s (%s), and is %s (%s): %v", name, then.Verdict, then.Summary, now.Verdict, now.Summary, err)
		}
	}
}

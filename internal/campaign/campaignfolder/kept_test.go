package campaignfolder

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"whitewater/internal/campaign/listed"
	"whitewater/internal/check"
	"whitewater/internal/runfolder"
)

func TestKeepFor_CopiesNoDataAndOverwritesNoOtherResult(t *testing.T) {
	run, err := runfolder.Create(t.TempDir(), runfolder.Manifest{}, runfolder.Description{})
	if err != nil {
		t.Fatal(err)
	}
	data := filepath.Join(runfolder.CommandsDir, runfolder.CommandsWork)
	if err := os.MkdirAll(run.Path(data), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(run.Path(runfolder.JournalFile), nil, 0o644); err != nil {
		t.Fatal(err)
	}
	f := &Folder{Dir: t.TempDir()}
	paths := map[string]bool{}
	for _, r := range []listed.Result{{Standing: listed.Warned}, {Standing: listed.Unjudged}, {Standing: listed.Unjudged, InDoubt: true}} {
		path, err := f.KeepFor("db: the service: crash", r, run.Dir)
		if err != nil || paths[path] || !f.has(filepath.Join(path, runfolder.JournalFile)) || f.has(filepath.Join(path, data)) {
			t.Errorf("%+v is kept in %s, beside %v: %v", r, path, paths, err)
		}
		paths[path] = true
	}
	if _, err := os.Stat(run.Path(data)); err != nil {
		t.Errorf("the run itself has lost its data: %v", err)
	}
}

func TestCountAllRuns_AddsOnlyTheDiscardedRunsToThoseOfTheVerdict(t *testing.T) {
	f := &Folder{Dir: t.TempDir(), Manifest: Manifest{Files: Files{"api": "digest"}}}
	ofUnknownPrograms := Run{Number: 1, Verdict: check.Pass}
	recorded := Run{Number: 2, Verdict: check.Pass, Identified: true}
	err := errors.Join(f.Add(ofUnknownPrograms), f.Add(recorded), f.AddDecision(listed.Decision{Run: 2}), f.AddDecision(listed.Decision{Run: 3}))
	if err != nil {
		t.Fatal(err)
	}
	if count, err := f.CountAllRuns(); count != 2 || err != nil {
		t.Errorf("%d runs are counted, want 2: %v", count, err)
	}
}

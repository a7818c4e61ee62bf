package campaignfolder

import (
	"os"
	"path/filepath"
	"testing"

	"whitewater/internal/campaign/listed"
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

package hunt_test

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaignview"
	"whitewater/internal/check"
	"whitewater/internal/runfolder"
	"whitewater/internal/trial"
)

func TestHunt_GroupsWarningsAndKeepsARunOfEach(t *testing.T) {
	texts := []string{"order 17 is gone", "a bill is gone", "order 4 is gone"}
	ctx, runner := scriptedRunner(t, nil, nil, nil)
	next := runner.OnRun
	runner.OnRun = func(ctx context.Context, s trial.Spec) (trial.Outcome, error) {
		o, err := next(ctx, s)
		if len(texts) > 0 {
			o.Result.Faults = []check.Fault{{Kind: check.FaultKill, Target: "db", From: 1}, {Kind: check.FaultPause, Target: "api", From: 9}}
			o.Result.Warnings = []runfolder.Warning{{Check: "c", Text: texts[0], When: 5}, {Check: check.NameLoad, Text: "a fault did not hit"}}
			texts = texts[1:]
		}
		return o, err
	}
	o := optionsWith(newFolder(t, 1, 1), runner)
	if _, _, err := run(ctx, t, o); err != nil {
		t.Fatal(err)
	}
	merged, err := campaignfolder.Merge(t.TempDir(), []*campaignfolder.Folder{o.Folder}, "")
	if err != nil {
		t.Fatal(err)
	}
	for _, folder := range []*campaignfolder.Folder{o.Folder, merged} {
		h, err := campaignview.Read(folder)
		if err != nil || len(h.Warnings) != 2 || h.Warnings[0].Runs != 2 || len(h.Results()[0].Warnings) != 2 {
			t.Fatalf("%v: %+v", err, h)
		}
		kept, err := os.ReadFile(filepath.Join(folder.Dir, h.Warnings[1].Folder, runfolder.ResultFile))
		var ending, page strings.Builder
		if err := errors.Join(err, h.WriteEnding(&ending), h.WritePage(&page)); err != nil {
			t.Fatal(err)
		}
		for _, text := range []string{string(kept), ending.String(), page.String()} {
			if !strings.Contains(text, "a bill is gone") {
				t.Errorf("no warning in %s", text)
			}
		}
		if !strings.Contains(ending.String(), "after kill of db\n") {
			t.Errorf("the wrong faults in %s", &ending)
		}
	}
}

package checklist_test

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"testing"

	"whitewater/internal/campaign/campaignfolder"
	"whitewater/internal/campaign/listed"
	"whitewater/internal/check"
)

func entriesIn(t *testing.T, dir string) []map[string]any {
	t.Helper()
	var list struct{ Entries []map[string]any }
	text, err := os.ReadFile(filepath.Join(dir, "checklist.json"))
	if err := errors.Join(err, json.Unmarshal(text, &list)); err != nil {
		t.Fatal(err)
	}
	return list.Entries
}

// The release has written that folder for a world in which a lost reply to the charge fails a test. Its time ended after two faults.
func TestStored_AListIsContinued(t *testing.T) {
	const begun = "testdata/8fa93188"
	dir := t.TempDir()
	err := os.CopyFS(dir, os.DirFS(begun))
	folder, openErr := campaignfolder.Open(dir)
	if err := errors.Join(err, openErr); err != nil {
		t.Fatal(err)
	}
	world{says: map[string]string{}, faults: []string{"lose-reply", "lose", "close"}}.call(t, folder)
	h := wantList(t, folder, check.Fail, listed.Failed, chargeLost)
	if !h.Manifest.IsChecklist || len(h.Failures) != 1 || h.Checklist.Count(listed.Survived) != 24 {
		t.Errorf("the failures are %+v, and the list is %+v", h.Failures, h.Checklist)
	}
	now := entriesIn(t, dir)
	for n, then := range entriesIn(t, begun) {
		for key, value := range then {
			if !reflect.DeepEqual(now[n][key], value) {
				t.Errorf("entry %d had %v as its %s, and has %v", n, value, key, now[n][key])
			}
		}
	}
}

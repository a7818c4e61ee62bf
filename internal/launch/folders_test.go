package launch

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func TestFindReport_TakesWhatBeganLast(t *testing.T) {
	out := t.TempDir()
	at := func(hour int) time.Time { return time.Date(2026, 1, 2, hour, 0, 0, 0, time.Local) }
	for _, c := range []struct {
		report  string
		changed time.Time
	}{
		{"hunt-20260102-010000-1/index.html", at(23)}, // it has run all day
		{"20260102-020000-7/steady/report.html", at(2)},
		{"nightly/index.html", at(3)},
		{"hunt-20260102-040000-1/index.html", at(4)},
		{"20260102-040000-9/steady/report.html", at(5)}, // in the same second as that hunt
	} {
		path := filepath.Join(out, c.report)
		folder, _, _ := strings.Cut(c.report, "/")
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, nil, 0o644), os.Chtimes(filepath.Join(out, folder), c.changed, c.changed)); err != nil {
			t.Fatal(err)
		}
		if found, err := FindReport(out, ""); found != path {
			t.Errorf("found %s (%v), want %s", found, err, c.report)
		}
	}
}

func TestCreateFolder_IsAlwaysNew(t *testing.T) {
	s, seen := Launcher{Choices: Choices{Out: t.TempDir(), Seed: 7}}, map[string]bool{}
	for range 3 {
		folder, err := s.CreateFolder()
		if err != nil || seen[folder] {
			t.Fatalf("%s after %v: %v", folder, seen, err)
		}
		seen[folder] = true
	}
}

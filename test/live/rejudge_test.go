package live

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"whitewater/internal/check"
	"whitewater/internal/judge"
	"whitewater/internal/runfolder"
	"whitewater/internal/runfolder/runfoldertest"
)

func failed(r runfolder.Result) (names []string) {
	for _, f := range r.Findings {
		if f.Verdict == check.Fail {
			names = append(names, f.Check)
		}
	}
	return names
}

func judged(t *testing.T, dir string) runfolder.Result {
	t.Helper()
	r, err := judge.Rewrite(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// verdicts returns all that two judgements of one run must agree on.
func verdicts(r runfolder.Result) string {
	text := fmt.Sprintln(r.Verdict, r.Summary, r.Load, r.Elections, len(r.Faults))
	for _, f := range r.Findings {
		text += fmt.Sprintln(f.Check, f.Verdict, f.Summary)
	}
	return text
}

func TestCheck_FoldersOfReleases(t *testing.T) {
	for _, stored := range runfoldertest.Runs() {
		t.Run(stored.Name, func(t *testing.T) {
			dir := stored.Unpack(t)
			first := judged(t, dir)
			if got := failed(first); string(first.Verdict) != stored.Verdict || (got == nil) != (stored.Failed == "") || got != nil && !slices.Contains(got, stored.Failed) {
				t.Errorf("the release said %s with the failure %q, but now:\n%s", stored.Verdict, stored.Failed, verdicts(first))
			}
			if second := judged(t, dir); verdicts(second) != verdicts(first) {
				t.Errorf("first:\n%s\nthen:\n%s", verdicts(first), verdicts(second))
			}
		})
	}
}

func TestCheck_RefusesANewerFormat(t *testing.T) {
	dir := t.TempDir()
	files := map[string]string{runfolder.ManifestFile: fmt.Sprintf(`{"format": %d, "seed": []}`, runfolder.Format+1), runfolder.ResultFile: "{}"}
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := judge.Rewrite(t.Context(), dir); err == nil || !strings.Contains(err.Error(), "a newer one") {
		t.Errorf("it gave %v", err)
	}
	entries, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range entries {
		if text, err := os.ReadFile(filepath.Join(dir, e.Name())); err != nil || string(text) != files[e.Name()] {
			t.Errorf("%s has become %q (%v)", e.Name(), text, err)
		}
	}
}

// cutAt leaves a folder as if its harness had been killed at a moment. The nodes have not yet written their very last events, and each
// file may end in the middle of a line.
func cutAt(t *testing.T, from string, moment int64, random *rand.Rand) string {
	t.Helper()
	dir := t.TempDir()
	for _, name := range []string{
		runfolder.ManifestFile, runfolder.SystemFile, runfolder.PlanFile, runfolder.JournalFile, runfolder.HistoryFile, runfolder.SamplesFile,
		"n1/events.jsonl", "n2/events.jsonl", "n3/events.jsonl",
	} {
		text, err := os.ReadFile(filepath.Join(from, name))
		if err != nil {
			t.Fatal(err)
		}
		if filepath.Base(name) == "events.jsonl" {
			text = writtenBy(t, text, moment-random.Int64N(int64(20*time.Millisecond)), random)
		} else if filepath.Ext(name) == ".jsonl" {
			text = writtenBy(t, text, moment, random)
		}
		path := filepath.Join(dir, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, text, 0o644)); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// writtenBy cuts a file within the first line that mentions a later time than the given one.
func writtenBy(t *testing.T, text []byte, moment int64, random *rand.Rand) []byte {
	t.Helper()
	length := 0
	for line := range bytes.Lines(text) {
		var times struct {
			Mono     int64
			State    struct{ At int64 }
			Fault    struct{ From, To int64 }
			Attempts []struct{ Return int64 }
		}
		if err := json.Unmarshal(line, &times); err != nil {
			t.Fatal(err)
		}
		latest := max(times.Mono, times.State.At, times.Fault.From, times.Fault.To)
		for _, a := range times.Attempts {
			latest = max(latest, a.Return)
		}
		if latest > moment {
			return text[:length+random.IntN(len(line)-1)]
		}
		length += len(line)
	}
	return text
}

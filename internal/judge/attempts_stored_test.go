package judge

import (
	"archive/zip"
	"os"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"

	"whitewater/internal/check"
	"whitewater/internal/evidence/attempt"
	"whitewater/internal/runfolder"
)

// storedAttempts is a row of testdata/attempts/rows.yaml, which says how to record one.
type storedAttempts struct {
	Name, Why string
	Attempts  []wantedAttempt
	Verdict   check.Verdict
	Says      string
}

type wantedAttempt struct {
	Want   attempt.Outcome
	Masked bool
}

func TestAttempts_OfRealRuns(t *testing.T) {
	text, err := os.ReadFile("testdata/attempts/rows.yaml")
	var rows []storedAttempts
	if err != nil || yaml.Unmarshal(text, &rows) != nil || len(rows) == 0 {
		t.Fatalf("cannot read the rows: %v", err)
	}
	for _, row := range rows {
		t.Run(row.Name, func(t *testing.T) {
			folder, err := runfolder.Open(unpack(t, "testdata/attempts/"+row.Name+".zip"))
			if err != nil {
				t.Fatal(err)
			}
			row.wantOutcomes(t, folder)
			row.wantResult(t, folder)
		})
	}
}

func (row storedAttempts) wantOutcomes(t *testing.T, folder *runfolder.Folder) {
	commands, err := folder.Commands()
	if err != nil {
		t.Fatal(err)
	}
	var got []wantedAttempt
	for _, a := range Attempts(commands) {
		got = append(got, wantedAttempt{a.Outcome, a.Run.Evidence.IsMasked})
		if a.Needs != "" {
			t.Errorf("%s needs a run as %q, which the record lacks: record the row again", a.Step, a.Needs)
		}
	}
	if !slices.Equal(got, row.Attempts) {
		t.Errorf("got %v, want %v: %s", got, row.Attempts, row.Why)
	}
}

func (row storedAttempts) wantResult(t *testing.T, folder *runfolder.Folder) {
	result, err := Folder(t.Context(), folder)
	if err != nil {
		t.Fatal(err)
	}
	said := result.Summary
	for _, w := range result.Warnings {
		said += "\n" + w.Text
	}
	warnsInVain := row.Says == "" && len(result.Warnings) > 0
	if result.Verdict != row.Verdict || !strings.Contains(said, row.Says) || warnsInVain {
		t.Errorf("got %s, want %s with %q: %s\n%s", result.Verdict, row.Verdict, row.Says, row.Why, said)
	}
}

// unpack returns a new folder with the files of an archive.
func unpack(t *testing.T, archive string) string {
	t.Helper()
	packed, err := zip.OpenReader(archive)
	if err != nil {
		t.Fatal(err)
	}
	defer packed.Close()
	dir := t.TempDir()
	if err := os.CopyFS(dir, packed); err != nil {
		t.Fatal(err)
	}
	return dir
}

package runfolder

import (
	"encoding/json"
	"errors"
	"os"
	"testing"

	"whitewater/internal/system"
	"whitewater/pkg/harness/record"
)

func TestHideSecrets_ChangesNeitherDataNorVerdicts(t *testing.T) {
	s := &system.System{Nodes: 1, Secrets: map[string]string{"KEY": "sk_1234"}, Output: system.Output{Fail: []string{`leaked sk_\d+`, "is sk_1234"}}}
	text, textErr := SystemText(s)
	f, err := Create(t.TempDir(), Manifest{}, Description{System: text})
	if err := errors.Join(textErr, err); err != nil {
		t.Fatal(err)
	}
	const printed = "uses sk_1234\nleaked sk_1234\nis sk_1234"
	err = errors.Join(os.MkdirAll(f.Path("n1/data"), 0o755), os.WriteFile(f.Path("n1/data/file"), []byte(printed), 0o644),
		os.WriteFile(f.Path("n1/stdout.log"), []byte(printed), 0o644), f.HideSecrets(s))
	for name, want := range map[string]string{"n1/data/file": printed, "n1/stdout.log": "uses XXXXXXX\nleaked sk_1234\nis XXXXXXX"} {
		if got, _ := os.ReadFile(f.Path(name)); err != nil || string(got) != want {
			t.Errorf("%s: %q (%v)", name, got, err)
		}
	}
}

func TestHideSecrets_KeepsWhatTheJudgeMatches(t *testing.T) {
	s := &system.System{
		Nodes: 1, Secrets: map[string]string{"ROUTING_KEY": "failed", "ALARMS": "corrupt|lost", "KEY": "sk_1234"},
		Output: system.Output{Fail: []string{"corrupt|lost"}, Ignore: []string{`^panic: sk_\d+`}},
	}
	text, textErr := SystemText(s)
	f, err := Create(t.TempDir(), Manifest{}, Description{System: text})
	if err := errors.Join(textErr, err, os.Mkdir(f.Path("n1"), 0o755)); err != nil {
		t.Fatal(err)
	}
	if stored, err := f.System(); err != nil || stored.Output.Fail[0] != "corrupt|lost" {
		t.Errorf("%s (%v)", text, err)
	}
	exit, _ := json.Marshal(State{Exits: []record.Exit{{Said: "panic: sk_1234"}}})
	for name, line := range map[string]string{"n1/stderr.log": "db: a.c:1: f: Assertion `x' failed.\n", JournalFile: string(exit) + "\n"} {
		err := errors.Join(os.WriteFile(f.Path(name), []byte(line+`{"Said":"sk_1234"}`), 0o644), f.HideSecrets(s))
		if got, _ := os.ReadFile(f.Path(name)); err != nil || string(got) != line+`{"Said":"XXXXXXX"}` {
			t.Errorf("%s: %q (%v)", name, got, err)
		}
	}
}

package runfolder

import (
	"errors"
	"os"
	"testing"

	"whitewater/pkg/harness/system"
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

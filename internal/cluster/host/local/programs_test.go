package local

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"whitewater/internal/system"
)

func TestFind_OnlyAFileInBinHidesPath(t *testing.T) {
	bin, path := t.TempDir(), t.TempDir()
	t.Setenv("PATH", path)
	err := errors.Join(
		os.Mkdir(filepath.Join(bin, "folder"), 0o755),
		os.WriteFile(filepath.Join(bin, "file"), nil, 0o644),
		os.WriteFile(filepath.Join(path, "folder"), nil, 0o755),
		os.WriteFile(filepath.Join(path, "file"), nil, 0o755),
	)
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]string{"folder": path, "file": bin} {
		got, err := Programs{System: &system.System{}, Bin: bin}.Find(name)
		if err != nil || filepath.Dir(got) != want {
			t.Errorf("found %s (%v), want %s in %s", got, err, name, want)
		}
	}
}

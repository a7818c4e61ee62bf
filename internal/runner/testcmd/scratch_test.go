package testcmd

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"whitewater/internal/cluster/host"
)

func TestSuite_HasAShortTemporaryFolderOfItsOwn(t *testing.T) {
	const addedByChromium = "/org.chromium.Chromium.XXXXXX/SingletonSocket"
	b := suiteBed(t, `printf %s "$TMPDIR" >where && mkdir -p "$TMPDIR/cache/compiled"`)
	long := filepath.Join(t.TempDir(), strings.Repeat("long", 10))
	t.Setenv("TMPDIR", long)
	if err := os.Mkdir(long, 0o755); err != nil {
		t.Fatal(err)
	}
	if err := b.TrySuite(t.Context(), time.Minute, false); err != nil {
		t.Fatal(err)
	}
	where, _ := host.Folder(b.o.SuiteDir).Read("where")
	temp := host.Folder(where)
	if len(temp.Path(".")+addedByChromium) > 107 || !temp.Has("cache") {
		t.Errorf("its folder is %s", temp)
	}
	if err := b.Stop(); err != nil || temp.Has(".") || b.o.Dir.Has(reporterFile) {
		t.Errorf("its files stay (%v)", err)
	}
}

func TestSuite_IsNotServedFromTheCacheOfGo(t *testing.T) {
	if _, err := exec.LookPath("go"); err != nil || testing.Short() {
		t.Skip("slow, and needs go")
	}
	b := suiteBed(t, "go test -vet=off ./...")
	b.o.Env = func() []string { return []string{"GOFLAGS=-tags=e2e"} }
	dir := host.Folder(b.o.SuiteDir)
	for _, err := range []error{
		dir.Write("go.mod", "module a\n"),
		dir.Write("a_test.go", "//go:build e2e\n\npackage a\nimport \"testing\"\nfunc TestPay(*testing.T) {}\n"),
		b.TrySuite(t.Context(), 5*time.Minute, false),
	} {
		if err != nil {
			t.Fatal(err)
		}
	}
	if said, _ := b.o.Dir.Read("suite-before-faults.stdout.log"); strings.Count(string(said), "ok ") != 2 || strings.Contains(string(said), "(cached)") {
		t.Errorf("it has printed %q", said)
	}
}

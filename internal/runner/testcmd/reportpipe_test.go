package testcmd

import (
	"os/exec"
	"slices"
	"testing"
	"time"

	"whitewater/internal/cluster/host"
)

func TestPytest_ReportsEachOfItsCalls(t *testing.T) {
	if _, err := exec.LookPath("pytest"); err != nil || testing.Short() {
		t.Skip("slow, and needs pytest")
	}
	b := suiteBed(t, `pytest test_a.py; pytest test_b.py --junitxml="$WHITEWATER_WORK/b.xml"; pytest test_c.py`)
	b.o.Recovery = time.Minute
	dir := host.Folder(b.o.SuiteDir)
	for _, err := range []error{
		dir.Write("tox.ini", "[testenv]\ncommands = pytest --junitxml=ci.xml\n"),
		dir.Write("test_a.py", "import os\ndef test_pay(): assert not os.path.exists('broken'), 'twice'\n"),
		dir.Write("test_b.py", "def test_ship(): pass\n"), dir.Write("test_c.py", "def test_mail(): pass\n"),
		b.TrySuite(t.Context(), time.Minute, false), dir.Write("broken", ""),
	} {
		if err != nil {
			t.Fatal(err)
		}
	}
	want := []string{"test_a.py::test_pay", "test_b.py::test_ship", "test_c.py::test_mail"}
	if got := slices.Sorted(slices.Values(b.Selector(t.Context()).Tests)); !slices.Equal(got, want) {
		t.Errorf("the tests are %q", got)
	}
	if x := b.RunTest(t.Context(), ""); x.Said != "test_a.py::test_pay failed: AssertionError: twice" {
		t.Errorf("%+v", x)
	}
}

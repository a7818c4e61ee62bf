package testcmd

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestPytestEnv_KeepsTheChoicesOfTheUser(t *testing.T) {
	dir := t.TempDir()
	if err := os.Mkdir(filepath.Join(dir, "own"), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "own", "pytest.ini"), []byte("[pytest]\naddopts = --junit-xml=a.xml"), 0o644); err != nil {
		t.Fatal(err)
	}
	for name, text := range map[string]string{
		"tox.ini":        "[testenv:pytest]\ncommands = pytest --junitxml=a.xml\n[pytest]\naddopts = -q # --junitxml=a.xml\n",
		"listed.toml":    "[tool.pytest.ini_options]\naddopts = [\n  \"--junitxml=a.xml\",\n]\n",
		"without-plugin": "pytest -p no:junitxml\n",
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	for _, c := range []struct{ options, line, want string }{
		{"-x", "pytest e2e", "PYTEST_ADDOPTS=--junitxml='/my work/whitewater-pytest.xml' -rfER -x"},
		{"--junitxml=a.xml", "pytest", ""},
		{"", "pytest -p no:junitxml", ""},
		{"", "pytest own/test_a.py", ""},
		{"", "pytest -c listed.toml", ""},
		{"", "./without-plugin", ""},
	} {
		if got := strings.Join(pytestEnv(c.options, c.line, dir, "/my work/"+pytestReport), ""); got != c.want {
			t.Errorf("%+v: %q", c, got)
		}
	}
}

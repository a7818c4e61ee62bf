package scripts

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"whitewater/cmd/cmdtest"
)

// project is a small git repository with our makefiles and scripts.
type project struct {
	t   *testing.T
	dir string
	env []string
}

func newProject(t *testing.T) *project {
	t.Helper()
	cmdtest.DependOnSources(t)
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip(err)
	}
	// These tests may themselves run below make and scripts/steps.
	p := &project{t: t, dir: t.TempDir(), env: append(os.Environ(), "MAKEFLAGS=", "STRICT=", "WHITEWATER_UNCHECKED=")}
	for _, name := range strings.Fields(`Makefile test/tests.mk bench/bench.mk packaging/release.mk found/Makefile tools.mod tools.sum
		scripts/allow-unchecked scripts/install-linters scripts/prepare-check scripts/steps scripts/vulncheck`) {
		text, err := os.ReadFile(filepath.Join("../..", name))
		if err != nil {
			t.Fatal(err)
		}
		p.write(name, string(text))
	}
	p.want("git init --quiet", 0)
	return p
}

func (p *project) write(name, text string) {
	p.t.Helper()
	path := filepath.Join(p.dir, name)
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		p.t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(text), 0o755); err != nil {
		p.t.Fatal(err)
	}
}

// want runs a line of shell, checks its exit code and parts of its output, and returns the output.
func (p *project) want(line string, code int, parts ...string) string {
	p.t.Helper()
	cmd := exec.CommandContext(p.t.Context(), "sh", "-c", line)
	cmd.Dir = p.dir
	cmd.Env = p.env
	output, err := cmd.CombinedOutput()
	if cmd.ProcessState.ExitCode() != code {
		p.t.Fatalf("%s: got %v, want exit code %d:\n%s", line, err, code, output)
	}
	for _, part := range parts {
		if !strings.Contains(string(output), part) {
			p.t.Errorf("%s does not print %q:\n%s", line, part, output)
		}
	}
	return string(output)
}

// Package packaging_test tests the scripts behind make install and make dist.
package packaging_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"whitewater/cmd/cmdtest"
)

func TestScripts(t *testing.T) {
	root, err := filepath.Abs("..")
	if err != nil {
		t.Fatal(err)
	}
	cmdtest.Bin(t)
	testscript.Run(t, testscript.Params{Dir: "testdata", Setup: func(env *testscript.Env) error {
		env.Setenv("ROOT", root)
		return nil
	}})
}

// TestBuild_NamesTheCommit: the stamp of the Makefile reaches every program.
func TestBuild_NamesTheCommit(t *testing.T) {
	if _, err := os.Stat("../.git"); err != nil {
		t.Skip("not a git checkout")
	}
	head, err := exec.Command("git", "rev-parse", "HEAD").Output()
	if err != nil {
		t.Skipf("git: %v", err)
	}
	for _, program := range []string{"harness", "chaosproxy", "raftnode", "raftnode-mutants"} {
		line, err := exec.Command(filepath.Join(cmdtest.Bin(t), program), "--version").Output()
		if err != nil || !strings.HasSuffix(string(line), ", revision "+string(head)) {
			t.Errorf("%s --version: %q (%v), want the revision %s", program, line, err, head)
		}
		if !regexp.MustCompile(` v\d+\.\d+\.\d+[-+,]`).Match(line) || strings.Contains(string(line), " v0.0.0") {
			t.Errorf("%s --version: %q names no release", program, line)
		}
	}
}

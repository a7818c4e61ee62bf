package main

import (
	"errors"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"whitewater/cmd/cmdtest"
)

// TestUp runs the scripts in testdata/up. Each starts a cluster in the folder up, which is stopped in the end.
func TestUp(t *testing.T) {
	if _, err := exec.LookPath("redis-server"); err != nil {
		t.Skip("needs redis-server: apt-get install redis-server")
	}
	bin := binaryFolder(t)
	cmdtest.UseBin(t)
	testscript.Run(t, testscript.Params{
		Dir:  "testdata/up",
		Cmds: map[string]func(*testscript.TestScript, bool, []string){"exits": exits},
		Setup: func(env *testscript.Env) error {
			env.Setenv("BIN", bin)
			env.Defer(func() {
				down := exec.Command(filepath.Join(bin, "harness"), "down", "--dir", filepath.Join(env.WorkDir, "up"))
				if output, err := down.CombinedOutput(); err != nil {
					t.Error(errors.Join(err, errors.New(string(output))))
				}
			})
			return nil
		},
	})
}

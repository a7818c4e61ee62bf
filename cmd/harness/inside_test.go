package main

import (
	"context"
	"os/exec"
	"path/filepath"
	"testing"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/rogpeppe/go-internal/testscript"

	"whitewater/internal/command/up"
	"whitewater/internal/report/console"
	"whitewater/internal/system/image"
	"whitewater/internal/system/image/imagetest"
	"whitewater/pkg/bearer"
)

// TestInside runs the scripts in testdata/inside, which enter the services of compose files.
func TestInside(t *testing.T) {
	harness := needMachines(t)
	files := append(imagetest.Programs(t, "sh", "id", "sleep", "timeout", "redis-server", "redis-cli"),
		imagetest.File("etc/passwd", "root:x:0:0::/root:/bin/sh\napp:x:999:998::/home/app:/bin/sh\n"))
	archive, cache := imagetest.Save(t, "store:1", imagetest.New(t, v1.Config{WorkingDir: "/data"}, files)), imagetest.TempDir(t)
	testscript.Run(t, testscript.Params{
		Dir:  "testdata/inside",
		Cmds: map[string]func(*testscript.TestScript, bool, []string){"exits": exits, "console": onConsole},
		Setup: func(env *testscript.Env) error {
			env.Setenv("IMAGE", archive)
			env.Setenv(image.CacheVariable, cache)
			env.Defer(func() {
				if said, err := exec.Command(harness, "down", "--dir", filepath.Join(env.WorkDir, up.DefaultDir)).CombinedOutput(); err != nil {
					t.Errorf("%v: %s", err, said)
				}
			})
			return nil
		},
	})
}

// onConsole implements the script command "console DO FROM TO", which acts on a link.
func onConsole(ts *testscript.TestScript, refused bool, args []string) {
	state, _, err := up.ReadState(ts.MkAbs(up.DefaultDir))
	ts.Check(err)
	token, err := bearer.ReadFile(up.TokenPath(ts.MkAbs(up.DefaultDir)))
	ts.Check(err)
	if _, err := console.Do(context.Background(), state.Metrics, token, console.Action{Do: args[0], From: args[1], To: args[2]}); (err != nil) != refused {
		ts.Fatalf("the console replies with the error %v", err)
	}
}

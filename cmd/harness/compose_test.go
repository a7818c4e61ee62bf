package main

import (
	"os"
	"strings"
	"testing"

	v1 "github.com/google/go-containerregistry/pkg/v1"

	"whitewater/internal/system/image"
	"whitewater/internal/system/image/imagetest"
)

func TestCompose(t *testing.T) {
	harness := needMachines(t)
	t.Setenv(image.CacheVariable, imagetest.TempDir(t))
	const template = "opt/antithesis/test/v1/main/"
	programs := append(imagetest.Programs(t, "sh", "sleep", "timeout", "redis-server", "redis-cli"),
		imagetest.File("enter", "#!/bin/sh\n[ -e appendonlydir ] || echo . >installed\nexec redis-server \"$@\"\n"))
	tests := []imagetest.Entry{
		imagetest.File(template+"parallel_driver_wait", "#!/bin/sh\n[ \"$WHERE\" != outside ] || sleep 0.3\n"),
		imagetest.File(template+"eventually_read", `#!/bin/sh -e
case $WHERE in
inside) read word </shared/word; [ "$word" = changed ]; [ "$(redis-cli -h store get k)" = v ] || { echo k is lost; exit 1; } ;;
outside) ! redis-cli -h store ping && ! timeout 0.1 redis-cli -h 172.20.0.9 ping ;;
*) [ -s installed ] ;;
esac`),
	}
	run := func(sync string, tests ...imagetest.Entry) *machinesRun {
		t.Setenv("SYNC", sync)
		img := imagetest.New(t, v1.Config{Entrypoint: []string{"/enter"}, WorkingDir: "/data"}, programs, tests)
		return startOnMachines(t, harness, "test", "testdata/compose/compose.yaml", "testdata/compose/plan.yaml", "--load", imagetest.Save(t, "store:1", img))
	}
	run("always", tests...).ends(t, exitPass, "tests found in db, inside, outside")
	unsafe := run("no", tests...)
	unsafe.ends(t, exitFail, "k is lost (inside/main/eventually_read")
	if !strings.Contains(unsafe.said.String(), "again:  SYNC=no ") {
		t.Errorf("the command lacks its variable: %s", &unsafe.said)
	}
	run("no").ends(t, exitPass, "checked only that nothing crashes")
	if word, err := os.ReadFile("testdata/compose/settings/word"); string(word) != "original\n" {
		t.Errorf("the user's file has %q (%v)", word, err)
	}
}

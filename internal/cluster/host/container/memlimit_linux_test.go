package container

import (
	"strings"
	"testing"

	"whitewater/internal/cluster/host"
	"whitewater/internal/cluster/host/local"
)

func TestLimitMemory_KillsForTheMemoryOfAChild(t *testing.T) {
	launcher := local.NewLauncher()
	defer launcher.Close()
	const script = `(held=$(head -c 30000000 /dev/zero | tr '\0' x); sleep 60; echo ${#held}) & wait`
	p, err := local.StartProcess(launcher, host.Command{Dir: t.TempDir(), Program: "sh", Args: []string{"-c", script}})
	if err != nil {
		t.Fatal(err)
	}
	if end := limitMemory(p, 16<<20).End(); !end.Crashed || end.OutOfMemory || !strings.Contains(end.Said, "mem_limit of 16 MiB") {
		t.Errorf("%+v", end)
	}
}

package scripts

import (
	"bufio"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// goWithSlowDownloads stands in for the go command. Its build fails once a download has begun, and the downloads never end. They hold
// descriptor 3, as every process of the script does.
const goWithSlowDownloads = `#!/bin/sh
[ "$GOPROXY" = off ] && exit 1
[ "$1" = list ] && echo downloading >&3 && exec sleep 3600
read -r _
printf 'some/package\nx.go:1:2: a mistake\n\t/in/y.go:3\n' >&2
exit 1
`

func TestBuildPrograms_ShowsErrorsAndEndsItsDownloads(t *testing.T) {
	program := filepath.Join(t.TempDir(), "go")
	if err := os.WriteFile(program, []byte(goWithSlowDownloads), 0o755); err != nil {
		t.Fatal(err)
	}
	processes, held, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer processes.Close()
	var errors strings.Builder
	build := exec.Command("../../scripts/build-programs", t.TempDir(), "")
	build.Env = append(os.Environ(), "GO="+program, "GOPROXY=direct")
	build.ExtraFiles = []*os.File{held}
	build.Stderr = &errors
	input, err := build.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := build.Start(); err != nil {
		t.Fatal(err)
	}
	held.Close()
	downloads := bufio.NewScanner(processes)
	first := downloads.Scan()
	if second := downloads.Scan(); !first || !second {
		t.Error("the two downloads did not begin")
	}
	input.Close()
	const want = "x.go:1:2: a mistake\n\t/in/y.go:3\n"
	if err := build.Wait(); err == nil || errors.String() != want {
		t.Errorf("the build ended with %v and printed %q, want an error and %q", err, &errors, want)
	}
	if _, err := io.ReadAll(processes); err != nil { // it returns when the last process has ended
		t.Error(err)
	}
}

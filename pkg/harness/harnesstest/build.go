package harnesstest

import (
	"os"
	"os/exec"
	"strings"
	"testing"
)

// Build compiles programs, and returns their folder for [Options.Bin]. The arguments are packages, as for go build. The folder ends with
// the test.
//
// A change of the programs' source in the test's module makes go test run the test again, and not show a cached result.
func Build(t testing.TB, packages ...string) string {
	t.Helper()
	bin := t.TempDir()
	goTool(t, append([]string{"build", "-o", bin + string(os.PathSeparator)}, packages...))
	const sources = `{{if not .Standard}}{{println .Dir}}{{range .EmbedFiles}}{{$.Dir}}/{{println .}}{{end}}{{with .Module}}{{println .GoMod}}{{end}}{{end}}`
	for path := range strings.Lines(goTool(t, append([]string{"list", "-deps", "-f", sources}, packages...))) {
		// The cache of go test knows only the files and folders that this process has opened.
		if file, err := os.Open(strings.TrimSuffix(path, "\n")); err == nil {
			_ = file.Close() // it was not even read
		}
	}
	return bin
}

// goTool runs the go command and returns its output.
func goTool(t testing.TB, args []string) string {
	t.Helper()
	var problems strings.Builder
	cmd := exec.CommandContext(t.Context(), "go", args...)
	cmd.Stderr = &problems
	output, err := cmd.Output()
	if err != nil {
		t.Fatalf("go %s: %v\n%s", args[0], err, &problems)
	}
	return string(output)
}

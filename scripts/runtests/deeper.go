package main

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// afterQuick is set where the quick suite has just run. The full one then leaves out the packages that would only repeat it.
const afterQuick = "AFTER_QUICK"

// deeperPackages returns those whose tests can tell -short, themselves or through any package that they import.
func deeperPackages() ([]string, error) {
	const format = `{{if not .Standard}}{{.ImportPath}}|{{.Dir}}|{{join .GoFiles ","}}|{{join .Deps ","}}{{end}}`
	listed, err := exec.Command("go", "list", "-deps", "-test", "-f", format, "./...").Output()
	var deeper []string
	asks := map[string]bool{}
	for line := range strings.Lines(string(listed)) { // a package comes after its imports
		fields := strings.Split(strings.TrimSpace(line), "|")
		name, dir, files, imports := fields[0], fields[1], strings.Split(fields[2], ","), strings.Split(fields[3], ",")
		tested, isTest := strings.CutSuffix(name, ".test")
		if isTest && slices.ContainsFunc(imports, func(one string) bool { return asks[one] }) {
			deeper = append(deeper, tested)
		}
		asks[name] = !isTest && slices.ContainsFunc(files, func(file string) bool {
			text, err := os.ReadFile(filepath.Join(dir, file))
			return file != "" && err != nil || bytes.Contains(text, []byte("testing.Short"))
		})
	}
	slices.SortStableFunc(deeper, func(a, b string) int { return startRank(a) - startRank(b) })
	return deeper, err
}

// startRank is lower for the packages whose tests mostly wait for real processes. If they began last, the processors would idle at the end.
func startRank(name string) int {
	folder, _, _ := strings.Cut(strings.TrimPrefix(name, "whitewater/"), "/")
	if slices.Contains([]string{"cmd", "deploy", "test"}, folder) {
		return 0
	}
	return 1
}

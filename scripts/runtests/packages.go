package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

const module = "whitewater"

// testPackages has the packages of the main module, by their folders.
type testPackages map[string]testPackage

type testPackage struct {
	startsPrograms       bool     // it or its tests can
	imports, testImports []string // the folders of all packages of the module from which it is built, without and with its tests
	embedded             []string
}

// listPackages returns the packages of the module in a folder.
func listPackages(dir string) (testPackages, error) {
	listed, err := output(dir, "go", "list", "-e", "-test", "-json=ImportPath,ForTest,Deps,EmbedFiles", "./...")
	if err != nil {
		return nil, err
	}
	all := testPackages{}
	for entries := json.NewDecoder(bytes.NewReader(listed)); entries.More(); {
		var entry struct {
			ImportPath, ForTest string
			Deps, EmbedFiles    []string
		}
		if err := entries.Decode(&entry); err != nil {
			return nil, err
		}
		if strings.HasSuffix(entry.ImportPath, ".test") { // the generated main package always links os/exec, for fuzzing
			continue
		}
		folder := folderOf(cmp.Or(entry.ForTest, entry.ImportPath))
		p := all[folder]
		p.startsPrograms = p.startsPrograms || slices.Contains(entry.Deps, "os/exec")
		imports := ownFolders(append(entry.Deps, entry.ImportPath))
		p.testImports = append(p.testImports, imports...)
		if entry.ForTest == "" {
			p.imports = imports
			for _, name := range entry.EmbedFiles {
				p.embedded = append(p.embedded, path.Join(folder, name))
			}
		}
		all[folder] = p
	}
	return all, nil
}

// ownFolders takes names such as "a/b" and "a/b [a/c.test]", and leaves out those of other modules.
func ownFolders(packages []string) (folders []string) {
	for _, name := range packages {
		name, _, _ = strings.Cut(name, " ")
		if isWithin(name, module) {
			folders = append(folders, folderOf(name))
		}
	}
	return folders
}

func folderOf(importPath string) string {
	return path.Join(".", strings.TrimPrefix(importPath, module))
}

// folders puts the packages first whose tests mostly wait for real processes. If they began last, the processors would idle at the end.
func (p testPackages) folders() []string {
	rank := func(name string) int {
		top, _, _ := strings.Cut(name, "/")
		if slices.Contains([]string{"cmd", "deploy", "test"}, top) {
			return 0
		}
		return 1
	}
	folders := slices.Sorted(maps.Keys(p))
	slices.SortStableFunc(folders, func(a, b string) int { return rank(a) - rank(b) })
	return folders
}

// testFunctions returns the names of those in a folder, without compiling them.
func testFunctions(dir string) (names []string, err error) {
	files, err := filepath.Glob(filepath.Join(dir, "*_test.go"))
	function := regexp.MustCompile(`(?m)^func ((?:Test|Fuzz|Example)[^(\s]*)\(`)
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}
		for _, found := range function.FindAllStringSubmatch(string(text), -1) {
			names = append(names, found[1])
		}
	}
	return slices.DeleteFunc(names, func(name string) bool { return name == "TestMain" }), err
}

// output runs a program in a folder, and returns what it prints.
func output(dir, program string, args ...string) ([]byte, error) {
	cmd := exec.Command(program, args...)
	cmd.Dir = dir
	cmd.Stderr = os.Stderr
	printed, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("%s %s: %w", program, args[0], err)
	}
	return printed, nil
}

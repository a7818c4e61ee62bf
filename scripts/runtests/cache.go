package main

import (
	"crypto/sha256"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// quickSuites returns the suites of make test. They use the cache of go test.
//
// That cache knows the test program, and the variables and files that a test itself reads. It misses three things:
//   - The seeds are read before the tests begin. They are a part of every key.
//   - A program that a test starts can read any file. So the key of such a test covers all files but the Go source, and the installed programs.
//   - The go command and the programs in bin/ depend on the Go source. Tests get both from package cmdtest, which tells the cache.
func (p planner) quickSuites() []suite {
	var slow, starting, others []string
	slowRows := p.rows.where(notQuick)
	for _, folder := range p.packages.folders() {
		switch {
		case slowRows.hasPackage(folder):
			slow = append(slow, folder)
		case p.packages[folder].startsPrograms:
			starting = append(starting, "./"+folder)
		default:
			others = append(others, "./"+folder)
		}
	}
	key := sha256.New()
	fmt.Fprintln(key, os.Getenv("RAPID_SEED"), os.Getenv("LAB_SEED"))
	plain := p.moduleSuite("the packages that start no program", others)
	plain.cacheKey = fmt.Sprintf("%x", key.Sum(nil))

	withPrograms := p.moduleSuite("the packages that can start programs", starting)
	describeInstalled(key)
	if err := describeFiles(key, p.dir); err == nil { // outside a git checkout, these packages do without the cache
		withPrograms.cacheKey = fmt.Sprintf("%x", key.Sum(nil))
	}
	withPrograms.leavesOut = slow
	return []suite{withPrograms, plain}
}

// describeInstalled writes the size and the time of each program in PATH.
func describeInstalled(key io.Writer) {
	for _, folder := range filepath.SplitList(os.Getenv("PATH")) {
		entries, _ := os.ReadDir(folder) // PATH often names folders that do not exist
		for _, entry := range entries {
			path := filepath.Join(folder, entry.Name())
			if info, err := os.Stat(path); err == nil {
				fmt.Fprintln(key, path, info.Size(), info.ModTime().UnixNano())
			}
		}
	}
}

// describeFiles writes the name, the mode and the content of each file of a checkout that git does not ignore, except the Go source.
func describeFiles(key io.Writer, dir string) error {
	if _, err := os.Stat(filepath.Join(dir, ".git")); err != nil {
		return err
	}
	listed, err := output(dir, "git", "ls-files", "-z", "--cached", "--others", "--exclude-standard")
	if err != nil {
		return err
	}
	names := strings.Split(strings.TrimSuffix(string(listed), "\x00"), "\x00")
	slices.Sort(names)
	for _, name := range names {
		if strings.HasSuffix(name, ".go") && !strings.Contains("/"+name, "/testdata/") {
			continue
		}
		path := filepath.Join(dir, name)
		info, err := os.Stat(path)
		if err != nil || !info.Mode().IsRegular() { // git also lists a file that was deleted
			continue
		}
		content, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		fmt.Fprintln(key, name, info.Mode(), sha256.Sum256(content))
	}
	return nil
}

package main

import (
	"fmt"
	"path"
	"slices"
	"strings"
)

// since names a commit. Tests then run only if the schedule asks for them after the changes since that commit.
const since = "SINCE"

// changes is what differs in a checkout from a commit. A nil pointer means that everything is due.
type changes struct {
	files    []string
	packages testPackages
}

// changesSince returns nil without a commit.
func changesSince(dir, commit string, packages testPackages) (*changes, error) {
	if commit == "" {
		return nil, nil
	}
	changed, err := output(dir, "git", "diff", "-z", "--name-only", "--no-renames", "--end-of-options", commit, "--")
	if err != nil {
		return nil, fmt.Errorf("cannot compare with %s: %w: fetch the whole history, or name a commit of this clone", commit, err)
	}
	added, err := output(dir, "git", "ls-files", "-z", "--others", "--exclude-standard")
	return &changes{strings.Split(string(changed)+string(added), "\x00"), packages}, err
}

// areDue reports whether a test must run, given its rows.
func (c *changes) areDue(rows schedule, folder, test string) bool {
	return len(rows) == 0 || slices.ContainsFunc(rows, func(r row) bool { return c.isDue(r, folder, test) })
}

// isDue takes no folder and no test for a step.
func (c *changes) isDue(r row, folder, test string) bool {
	if c == nil || r.when != atChange {
		return c == nil || r.when != atRelease
	}
	for _, name := range append([]string{folder}, r.details...) {
		if c.touches(strings.ReplaceAll(name, "{}", path.Base(test)), folder) {
			return true
		}
	}
	return false
}

// touches takes one of the folders of a row, for the tests of a package.
func (c *changes) touches(name, folder string) bool {
	imported, hasImports := strings.CutPrefix(name, "+")
	switch {
	case name == "":
		return false
	case name == "+":
		return c.touchesCode(c.packages[folder].testImports)
	case hasImports:
		return c.touchesCode(c.packages[imported].imports)
	}
	return slices.ContainsFunc(c.files, func(file string) bool { return isWithin(file, name) || matches(name, file) })
}

// touchesCode reports whether a file has changed from which one of some packages is compiled.
func (c *changes) touchesCode(folders []string) bool {
	for _, file := range c.files {
		isSource := slices.Contains([]string{".go", ".s"}, path.Ext(file)) && !strings.HasSuffix(file, "_test.go")
		isPart := func(folder string) bool {
			return (isSource && path.Dir(file) == folder) || slices.Contains(c.packages[folder].embedded, file)
		}
		if file == "go.mod" || slices.ContainsFunc(folders, isPart) {
			return true
		}
	}
	return false
}

// hasGoFileIn also counts the files of tests.
func (c *changes) hasGoFileIn(folder string) bool {
	return c == nil || c.touches(path.Join(folder, "*.go"), folder)
}

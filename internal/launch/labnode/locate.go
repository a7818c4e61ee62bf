package labnode

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// maxDepth is how many folders below the user's path package raft can be.
const maxDepth = 4

// declaresMake matches the beginning of the lab's function Make. It is a pattern, so that a file with syntax errors is found, too.
var declaresMake = regexp.MustCompile(`(?m)^func Make\([^)]*ClientEnd`)

// locate returns the folder of package raft. "path" is that folder, a file in it, or a folder above it.
func locate(path string) (string, error) {
	path, err := filepath.Abs(path)
	if err != nil {
		return "", err
	}
	if path, err = filepath.EvalSymlinks(path); err != nil { // the go command resolves symbolic links, too
		return "", err
	}
	if info, err := os.Stat(path); err == nil && !info.IsDir() {
		path = filepath.Dir(path)
	}
	found := foldersWithMake(path)
	switch {
	case slices.Contains(found, path):
		return path, nil
	case len(found) == 0:
		return "", fmt.Errorf("no Go file in or below %s has the lab's function Make(peers []*labrpc.ClientEnd, …): name the folder with the lab's raft.go", path)
	case len(found) > 1:
		return "", fmt.Errorf("%d folders have a Raft: name one of %s", len(found), strings.Join(found, ", "))
	}
	return found[0], nil
}

// foldersWithMake returns the folders in or below root that declare the lab's Make. It skips what it cannot read.
func foldersWithMake(root string) (found []string) {
	_ = filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error { // this function returns no error
		if err != nil || path == root {
			return nil
		}
		name, depth := entry.Name(), strings.Count(path[len(root):], string(filepath.Separator))
		if entry.IsDir() && (depth > maxDepth || name == "vendor" || strings.HasPrefix(name, ".")) {
			return filepath.SkipDir
		}
		if isSource(entry) && !slices.Contains(found, filepath.Dir(path)) {
			if text, err := os.ReadFile(path); err == nil && declaresMake.Match(text) {
				found = append(found, filepath.Dir(path))
			}
		}
		return nil
	})
	return found
}

// isSource reports whether an entry is a Go file that is not a test.
func isSource(entry fs.DirEntry) bool {
	return !entry.IsDir() && strings.HasSuffix(entry.Name(), ".go") && !strings.HasSuffix(entry.Name(), "_test.go")
}

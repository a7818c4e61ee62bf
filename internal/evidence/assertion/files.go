package assertion

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"whitewater/internal/instrument/sdkfile"
)

const (
	filePattern = "*/" + sdkfile.Folder + "/*/*.jsonl"
	sdkFile     = "local.jsonl"
)

// Prepare makes the folder for one start of a program, and returns the variables that lead the SDKs and scripts there.
//
// "home" is a folder directly below that of the run, and "seenAs" is the absolute path by which the program knows it. "name" says what is
// started. If it has been used in this home, it gets a number.
func Prepare(home, seenAs, name string) (variables []string, err error) {
	if err := os.MkdirAll(filepath.Join(home, sdkfile.Folder), 0o755); err != nil {
		return nil, err
	}
	own := name
	for start := 2; ; start++ {
		if err = os.Mkdir(filepath.Join(home, sdkfile.Folder, own), 0o755); !errors.Is(err, fs.ErrExist) {
			break
		}
		own = fmt.Sprintf("%s.%d", name, start)
	}
	dir := filepath.Join(seenAs, sdkfile.Folder, own)
	// Scripts append to sdk.jsonl in the folder. An SDK gets another file, because it may empty it.
	return []string{"ANTITHESIS_SDK_LOCAL_OUTPUT=" + filepath.Join(dir, sdkFile), "ANTITHESIS_OUTPUT_DIR=" + dir}, err
}

// Tidy removes the folder that Prepare has made for a name, if the program has written nothing into it.
func Tidy(home, name string) {
	_ = os.Remove(filepath.Join(home, sdkfile.Folder, name)) // fails unless it is empty
}

// File is a file into which one start of a program has written.
type File struct {
	Path  string      // relative to the run's folder
	Home  string      // the name of the folder that was given to Prepare
	Start string      // the name that was given to Prepare, perhaps with a number
	Info  fs.FileInfo `json:"-"`
}

// Files returns the files below the folder of a run that are not empty.
func Files(run string) (all []File) {
	root := os.DirFS(run)
	paths, _ := fs.Glob(root, filePattern) // the pattern is valid
	for _, path := range paths {
		if f, ok := fileAt(run, path); ok && f.Info.Size() > 0 {
			all = append(all, f)
		}
	}
	return all
}

// fileAt returns the file at a path that matches filePattern, if it is a regular one.
func fileAt(run, path string) (File, bool) {
	info, err := os.Lstat(filepath.Join(run, path))
	parts := strings.Split(path, "/")
	return File{Path: path, Home: parts[0], Start: parts[2], Info: info}, err == nil && info.Mode().IsRegular()
}

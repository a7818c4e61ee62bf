package runfolder

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"whitewater/internal/system"
)

// DeleteData deletes the data folders of the nodes and the working folder of the test commands, which can take gigabytes. No verdict,
// report or export reads them, except for the events and messages that a node records there: those stay.
func (f *Folder) DeleteData() error {
	dirs, needed, err := f.data()
	errs := []error{err}
	for _, dir := range dirs {
		errs = append(errs, deleteExcept(dir, needed))
	}
	return errors.Join(errs...)
}

// DataFilter returns a function that reports whether [Folder.DeleteData] would delete a path, with all that is below it.
func (f *Folder) DataFilter() (isData func(path string) bool, err error) {
	dirs, needed, err := f.data()
	return func(path string) bool {
		isInData := slices.ContainsFunc(dirs, func(dir string) bool { return isWithin(path, dir) })
		return isInData && !slices.ContainsFunc(needed, func(file string) bool { return isWithin(file, path) })
	}, err
}

// data returns the folders that hold data, and the files in them that a verdict needs.
func (f *Folder) data() (dirs, needed []string, err error) {
	course, err := f.Course()
	if err != nil {
		return nil, nil, err
	}
	dirs = []string{f.Path(filepath.Join(CommandsDir, CommandsWork))}
	for _, n := range course.Nodes {
		place := system.Place{Dir: f.Path(n.ID)}
		dirs = append(dirs, place.DataDir(), place.ImageDir())
		needed = append(needed, f.Path(n.Events), f.Path(n.Messages))
	}
	if sys, err := f.System(); err == nil && system.IsServiceName(sys.Tests.SuiteService) { // old folders have no system
		suite := system.Place{Dir: f.Path(sys.Tests.SuiteService)}
		dirs = append(dirs, suite.Dir, suite.ImageDir())
	}
	return dirs, needed, nil
}

// isWithin reports whether a path is a folder, or lies below it.
func isWithin(path, dir string) bool {
	return path == dir || strings.HasPrefix(path, dir+string(filepath.Separator))
}

// deleteExcept deletes a file or a folder, except for the needed files and the folders above them. It follows no symbolic link.
func deleteExcept(path string, needed []string) error {
	if slices.Contains(needed, path) {
		return nil
	}
	if !slices.ContainsFunc(needed, func(n string) bool { return strings.HasPrefix(n, path+string(filepath.Separator)) }) {
		return os.RemoveAll(path)
	}
	if info, err := os.Lstat(path); errors.Is(err, fs.ErrNotExist) || err == nil && !info.IsDir() {
		return nil
	}
	entries, err := os.ReadDir(path)
	for _, e := range entries {
		err = errors.Join(err, deleteExcept(filepath.Join(path, e.Name()), needed))
	}
	return err
}

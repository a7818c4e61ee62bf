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
	course, err := f.Course()
	if err != nil {
		return err
	}
	var needed []string
	for _, n := range course.Nodes {
		needed = append(needed, f.Path(n.Events), f.Path(n.Messages))
	}
	errs := []error{os.RemoveAll(f.Path(filepath.Join(CommandsDir, CommandsWork)))}
	for _, n := range course.Nodes {
		errs = append(errs, deleteExcept(system.Place{Dir: f.Path(n.ID)}.DataDir(), needed), os.RemoveAll(system.Place{Dir: f.Path(n.ID)}.ImageDir()))
	}
	if sys, err := f.System(); err == nil && system.IsServiceName(sys.Tests.SuiteService) { // old folders have no system
		suite := system.Place{Dir: f.Path(sys.Tests.SuiteService)}
		errs = append(errs, os.RemoveAll(suite.Dir), os.RemoveAll(suite.ImageDir()))
	}
	return errors.Join(errs...)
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

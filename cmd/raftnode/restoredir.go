package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
)

// stagingName is the folder in which restore builds the content of a data directory. It lies inside that directory, because a mounted
// volume cannot be replaced by a rename, and its parent may be read-only.
const stagingName = "restoring"

// stagedNames returns what restore moves out of the staging folder, in order. The file meta completes a data directory, so it comes last.
func stagedNames() []string { return []string{"snap", "log", "mark", "meta"} }

// restoreInterrupted reports whether a restore into dir has begun and not finished.
func restoreInterrupted(dir string) bool {
	_, staging := os.Lstat(filepath.Join(dir, stagingName))
	_, meta := os.Lstat(filepath.Join(dir, "meta"))
	return staging == nil && errors.Is(meta, fs.ErrNotExist)
}

// checkEmpty returns an error if dir holds more than lost+found and the remains of an interrupted restore. It need not exist.
func checkEmpty(dir string) error {
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("--data-dir %w: %w", errUnusable, err)
	}
	allowed := []string{"lost+found"}
	if restoreInterrupted(dir) {
		allowed = append(append(allowed, stagingName), stagedNames()...)
	}
	for _, entry := range entries {
		if !slices.Contains(allowed, entry.Name()) {
			return fmt.Errorf("--data-dir %s %w, because it exists and holds %q: name an empty or a new directory", dir, errUnusable, entry.Name())
		}
	}
	return nil
}

// fillDirectory makes dir a data directory with the content that build creates in another one. dir must have passed checkEmpty.
// After a crash, either dir is complete or restoreInterrupted is true.
func fillDirectory(dir string, build func(staging string) error) error {
	staging := filepath.Join(dir, stagingName)
	if err := removeStaged(dir); err != nil {
		return err
	}
	if err := removeStaged(staging); err != nil {
		return err
	}
	if err := build(staging); err != nil {
		return errors.Join(err, removeStaged(staging)) // the folder stays, so that no node starts empty here
	}
	for _, name := range stagedNames() {
		if err := os.Rename(filepath.Join(staging, name), filepath.Join(dir, name)); err != nil {
			return err
		}
		if err := syncDirectory(dir); err != nil {
			return err
		}
	}
	return errors.Join(os.RemoveAll(staging), syncDirectory(dir))
}

// removeStaged removes the files of an unfinished restore from a folder.
func removeStaged(folder string) error {
	var errs []error
	for _, name := range stagedNames() {
		errs = append(errs, os.RemoveAll(filepath.Join(folder, name)))
	}
	return errors.Join(errs...)
}

// syncDirectory makes the names in a directory durable.
func syncDirectory(name string) error {
	dir, err := os.Open(name)
	if err != nil {
		return err
	}
	return errors.Join(dir.Sync(), dir.Close())
}

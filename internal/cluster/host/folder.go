package host

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
)

// Folder is the path of a folder of the run. Its methods take names within it, or absolute paths.
type Folder string

// Path returns the path of a file.
func (f Folder) Path(name string) string {
	if filepath.IsAbs(name) {
		return name
	}
	return filepath.Join(string(f), name)
}

// Has reports whether a file or folder exists.
func (f Folder) Has(name string) bool {
	_, err := os.Stat(f.Path(name))
	return err == nil
}

// List returns the entries of a folder; none if it does not exist.
func (f Folder) List(name string) ([]fs.DirEntry, error) {
	entries, err := os.ReadDir(f.Path(name))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return entries, err
}

// Read returns the content of a file.
func (f Folder) Read(name string) ([]byte, error) { return os.ReadFile(f.Path(name)) }

// Make creates a folder and its parents, unless they exist.
func (f Folder) Make(name string) error { return os.MkdirAll(f.Path(name), 0o755) }

// Protect closes a folder to other users.
func (f Folder) Protect(name string) error { return os.Chmod(f.Path(name), 0o700) }

// Write replaces a file, and creates the folders that lead to it.
func (f Folder) Write(name, text string) error {
	return errors.Join(f.Make(filepath.Dir(name)), os.WriteFile(f.Path(name), []byte(text), 0o644))
}

// Append opens a file, which may be new, for writing at its end.
func (f Folder) Append(name string) (*os.File, error) {
	return os.OpenFile(f.Path(name), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
}

// Remove deletes a file or a whole folder, if it exists.
func (f Folder) Remove(name string) error { return os.RemoveAll(f.Path(name)) }

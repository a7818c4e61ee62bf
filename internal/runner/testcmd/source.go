package testcmd

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
)

// InImage is the folder in which a service has its templates.
const InImage = "/opt/antithesis/test/v1"

// Files are those of a service.
type Files interface {
	// File returns where the harness finds a file.
	File(path string) string
	// List returns the names in a folder, in order.
	List(dir string) ([]string, error)
}

// source is a folder with templates.
type source struct {
	Files
	dir, service string
}

// has reports whether there is a folder, which may only lead to a mount point.
func (s source) has(dir string) bool {
	_, err := s.List(dir)
	return err == nil
}

type hostFiles struct{}

func (hostFiles) File(path string) string { return path }

func (hostFiles) List(dir string) (names []string, err error) {
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		names = append(names, e.Name())
	}
	return names, err
}

// AddService adds the commands that a service has in [InImage], if any.
func (f *Folder) AddService(name string, files Files) error {
	if err := f.add(source{files, InImage, name}); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("the service %s: %w", name, err)
	}
	return nil
}

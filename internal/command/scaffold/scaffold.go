package scaffold

import (
	"embed"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"whitewater/internal/base/shell"
)

//go:embed template
var embedded embed.FS

const (
	systemFile  = "system.yaml"
	testsFolder = "tests"
)

// Write writes the files into a folder, which it makes if needed, and says how to go on. If one of their names is taken, it writes nothing.
func Write(dir string, out io.Writer) error {
	for _, name := range []string{systemFile, testsFolder} {
		path := filepath.Join(dir, name)
		if _, err := os.Lstat(path); err == nil {
			return shell.Usage("%s exists, so nothing was written: name another folder, as in %s init %s", path, shell.Program(), shell.Quote(filepath.Join(dir, "faults")))
		} else if !errors.Is(err, fs.ErrNotExist) {
			return shell.Usage("%w: name a folder that you can write to", err)
		}
	}
	template, err := fs.Sub(embedded, "template")
	if err != nil {
		return err
	}
	err = fs.WalkDir(template, ".", func(name string, entry fs.DirEntry, err error) error {
		path := filepath.Join(dir, name)
		switch {
		case err != nil:
			return err
		case entry.IsDir():
			return os.MkdirAll(path, 0o777)
		}
		if err := copyFile(template, name, path); err != nil {
			return err
		}
		_, err = fmt.Fprintln(out, "wrote", path)
		return err
	})
	if err != nil {
		return shell.Usage("%w: name a folder that you can write to", err)
	}
	_, err = fmt.Fprintf(out, "\nThey test a stand-in. Try them, and then put your own programs in its place:\n\n"+
		"  %[1]s validate %[2]s\n  %[1]s test %[2]s\n  %[1]s hunt %[2]s --for 1m\n", shell.Program(), shell.Quote(asPath(filepath.Join(dir, systemFile))))
	return err
}

// copyFile fails if the path exists. The test commands become executable.
func copyFile(from fs.FS, name, path string) error {
	text, err := fs.ReadFile(from, name)
	if err != nil {
		return err
	}
	mode := fs.FileMode(0o777)
	if name == systemFile {
		mode = 0o666
	}
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
	if err != nil {
		return err
	}
	_, err = file.Write(text)
	return errors.Join(err, file.Close())
}

// asPath keeps a relative path from being taken for a flag or for the name of a system.
func asPath(path string) string {
	if filepath.IsLocal(path) {
		return "./" + path
	}
	return path
}

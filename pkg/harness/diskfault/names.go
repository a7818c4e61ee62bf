//go:build linux && (amd64 || arm64)

package diskfault

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"golang.org/x/sys/unix"
)

// nameChange records a name that the program is about to create, replace or remove. The system call can still fail afterwards, so undo
// checks which names exist.
type nameChange struct {
	path string
	from string // a rename: the former name
	was  object // what was at path before the change
}

// object is what a name stands for. The zero value is nothing: the name does not exist.
type object struct {
	link string      // for a file: a hard link to it in Disk.kept
	dir  fs.FileMode // for a directory: its mode; only an empty directory can be removed
}

func exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

// create, remove and rename record changes. The caller holds Disk.mu.
func (d *Disk) create(path string) {
	if !exists(path) {
		d.names = append(d.names, nameChange{path: path})
	}
}

func (d *Disk) remove(path string) {
	if was := d.keep(path); was != (object{}) {
		d.names = append(d.names, nameChange{path: path, was: was})
	}
}

func (d *Disk) rename(from, to string) {
	if exists(from) {
		d.names = append(d.names, nameChange{path: to, from: from, was: d.keep(to)})
	}
}

// keep preserves the file behind a name that is about to be removed or replaced.
func (d *Disk) keep(path string) object {
	info, err := os.Lstat(path)
	if errors.Is(err, fs.ErrNotExist) {
		return object{}
	}
	if err == nil && info.IsDir() {
		return object{dir: info.Mode()}
	}
	d.links++
	link := filepath.Join(d.kept, fmt.Sprint(d.links))
	if err = errors.Join(err, os.MkdirAll(d.kept, 0o700)); err == nil {
		err = os.Link(path, link)
	}
	if err != nil {
		d.unobserved = "a removed file cannot be kept: " + err.Error()
		return object{}
	}
	return object{link: link}
}

// undo reverts a change. The caller must revert all later changes first. undo returns false if the program's call had failed.
func (c nameChange) undo() (changed bool, err error) {
	switch {
	case c.from != "" && exists(c.from), c.from == "" && exists(c.path) == (c.was != object{}):
		return false, nil
	case c.from != "":
		err = os.Rename(c.path, c.from)
	case c.was == object{}:
		err = os.RemoveAll(c.path)
	}
	switch {
	case err != nil:
	case c.was.link != "":
		err = os.Rename(c.was.link, c.path)
	case c.was.dir != 0:
		if err = os.Mkdir(c.path, 0o700); err == nil {
			err = os.Chmod(c.path, c.was.dir)
		}
	}
	return true, err
}

// syncNames makes all names durable. Truncations become durable too, because the filesystem's journal holds both names and sizes.
func (d *Disk) syncNames() {
	for _, c := range d.names {
		var st unix.Stat_t
		if c.was.link == "" || unix.Lstat(c.was.link, &st) != nil {
			continue
		}
		if st.Nlink == 1 {
			d.drop(identity{st.Dev, st.Ino}) // this is the last link, so a new file may reuse the inode number
		}
		if err := os.Remove(c.was.link); err != nil {
			d.unobserved = err.Error()
		}
	}
	d.names = nil
	for _, f := range d.files {
		f.size = min(f.size, f.least)
	}
}

//go:build linux && (amd64 || arm64)

package disk

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/sys/unix"
)

// root is a volume or the data directory. Its path has no symbolic links.
type root struct {
	Volume
	home place
}

// Mount makes a volume count as a part of the data directory. One may lie within another. Call it before the first Start.
func (d *Disk) Mount(v Volume) error {
	existing, rest := v.Path, ""
	resolved, err := filepath.EvalSymlinks(existing)
	for errors.Is(err, os.ErrNotExist) {
		existing, rest = filepath.Dir(existing), filepath.Join(filepath.Base(existing), rest)
		resolved, err = filepath.EvalSymlinks(existing)
	}
	if err != nil {
		return err
	}
	v.Path = filepath.Join(resolved, rest)
	d.roots = slices.Insert(d.roots, 0, root{v, placeOf(resolved, v.Path)})
	slices.SortStableFunc(d.roots, func(a, b root) int { return len(b.Path) - len(a.Path) })
	return nil
}

// InMemory names a folder, as the programs see it, that is empty after a power loss. Its files are never in [Loss.Outside]. Call it before
// the first Start.
func (d *Disk) InMemory(folder string) { d.inMemory = append(d.inMemory, folder) }

// rootOf returns the root that has a path; the zero value if none does.
func (d *Disk) rootOf(path string) root {
	for _, r := range d.roots {
		if _, ok := below(r.Path, path); ok {
			return r
		}
	}
	return root{}
}

// contains reports whether a path is the data directory or a volume, or below one.
func (d *Disk) contains(path string) bool { return d.rootOf(path).Path != "" }

func (d *Disk) relative(path string) string {
	r := d.rootOf(path)
	return filepath.Join(".", r.Name, strings.TrimPrefix(path, r.Path))
}

// isOn reports whether a device holds the data directory or a volume. The files of an overlay can have other devices than its folders.
func (d *Disk) isOn(f *openFile) bool {
	return d.contains(f.path) || slices.ContainsFunc(d.roots, func(r root) bool { return identityAt(r.Path).dev == f.Dev })
}

// keptFor returns the folder for a removed file, which must be on its file system. In an overlay it exists only during a power loss.
func (d *Disk) keptFor(path string) string {
	if r := d.rootOf(path); r.Overlay != "" {
		return filepath.Join(r.Overlay, ".whitewater-removed")
	}
	return d.kept
}

// settle gives a file that is about to change the identity that it will have afterwards: an overlay copies a file at its first change. It
// reports whether the identity may be new.
func (d *Disk) settle(path string) bool {
	var st unix.Stat_t
	return d.rootOf(path).Overlay != "" && unix.Lstat(path, &st) == nil &&
		unix.UtimesNanoAt(unix.AT_FDCWD, path, []unix.Timespec{st.Atim, {Nsec: unix.UTIME_OMIT}}, unix.AT_SYMLINK_NOFOLLOW) == nil
}

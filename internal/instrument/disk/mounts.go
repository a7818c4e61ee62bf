//go:build linux && (amd64 || arm64)

package disk

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"golang.org/x/sys/unix"
)

// A program may see the data directory, or parts of it, under other paths, as a container sees its volumes. The table of its mounts says
// which part of a file system each mount shows, and so which file a path means.

// place is a path within a file system, wherever that is mounted. The zero value is unknown.
type place struct{ device, path string }

// view is one mount.
type view struct {
	point string // where it is, as /proc shows paths to this process
	place
}

// below returns what follows a folder in a path: nothing, or a text that begins with a slash.
func below(folder, path string) (rest string, ok bool) {
	rest, ok = strings.CutPrefix(path, strings.TrimSuffix(folder, "/"))
	return rest, ok && (rest == "" || rest[0] == '/')
}

// mountOf returns the id of the mount through which a path leads to its file.
func mountOf(path string) (id uint64, ok bool) {
	var st unix.Statx_t
	err := unix.Statx(unix.AT_FDCWD, path, unix.AT_STATX_DONT_SYNC, unix.STATX_MNT_ID, &st)
	return st.Mnt_id, err == nil && st.Mask&unix.STATX_MNT_ID != 0
}

// readView looks for a mount in the table of a process. It returns the zero view if that has no such mount.
func readView(process string, id uint64) (view, error) {
	table, err := os.ReadFile("/proc/" + process + "/mountinfo")
	if err != nil {
		return view{}, err
	}
	root, err := os.Readlink("/proc/" + process + "/root")
	plain := strings.NewReplacer(`\040`, " ", `\011`, "\t", `\012`, "\n", `\134`, `\`).Replace
	for line := range strings.Lines(string(table)) {
		if fields := strings.SplitN(line, " ", 6); len(fields) == 6 && fields[0] == strconv.FormatUint(id, 10) {
			return view{filepath.Join(root, plain(fields[4])), place{fields[2], plain(fields[3])}}, err
		}
	}
	return view{}, err
}

// placeOf returns the place of a path of this process. "existing" is that path, or a folder above it on the same mount.
func placeOf(existing, path string) place {
	id, known := mountOf(existing)
	v, err := readView("self", id)
	if rest, ok := below(v.point, path); known && err == nil && ok && v.device != "" {
		return place{v.device, filepath.Join(v.path, rest)}
	}
	return place{}
}

// ownName returns the path in the data directory of a file that /proc calls "seen". If it is not in there, it returns "seen". "link" opens
// the file or its directory.
func (s *session) ownName(tid uint32, link, seen string) string {
	d := s.disk
	if d.contains(seen) {
		return seen
	}
	id, ok := mountOf(link)
	if !ok {
		return seen
	}
	cached, known := s.views.Load(id)
	v, _ := cached.(view)
	if _, ok := below(v.point, seen); !known || !ok { // it is new, or has moved
		var err error
		if v, err = readView(fmt.Sprint(tid), id); err != nil {
			return seen // the thread has ended
		}
		s.views.Store(id, v)
	}
	if rest, ok := below(v.point, seen); ok && v.device != "" {
		for _, r := range d.roots {
			if rest, ok := below(r.home.path, filepath.Join(v.path, rest)); ok && v.device == r.home.device {
				return filepath.Join(r.Path, rest)
			}
		}
	}
	return seen
}

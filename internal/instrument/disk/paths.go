//go:build linux && (amd64 || arm64)

package disk

import (
	"bytes"
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/sys/unix"
)

// way leads this process to where a path leads a thread, which may have another root and other mounts.
type way struct {
	tid   uint32
	start string // in /proc
	rest  string
}

// wayFromRoot returns the way of an absolute path.
func wayFromRoot(tid uint32, path string) way {
	for own, instead := range map[string]string{"/proc/self/": "", "/proc/thread-self/": "", "/dev/fd/": "fd/"} {
		if rest, ok := strings.CutPrefix(path, own); ok { // only the kernel can follow the links there
			return way{tid, fmt.Sprintf("/proc/%d/%s%s", tid, instead, rest), ""}
		}
	}
	return way{tid, fmt.Sprintf("/proc/%d/root", tid), path}
}

// way returns the way of the path in an argument.
func (s *session) way(n *notification, dir, arg int) (way, bool) {
	s.disk.awaitNames()
	w, err := n.way(dir, arg)
	s.missed(err)
	return w, err == nil
}

func (n *notification) way(dir, arg int) (way, error) {
	text := make([]byte, unix.PathMax)
	got, err := n.read(n.args[arg], text)
	text, _, ok := bytes.Cut(text[:got], []byte{0})
	switch path := string(text); {
	case !ok:
		return way{}, cmp.Or(err, error(unix.EFAULT))
	case strings.HasPrefix(path, "/"):
		return wayFromRoot(n.tid, path), nil
	case dir == noArgument || int32(n.args[dir]) == unix.AT_FDCWD:
		return way{n.tid, fmt.Sprintf("/proc/%d/cwd", n.tid), path}, nil
	default:
		return way{n.tid, fmt.Sprintf("/proc/%d/fd/%d", n.tid, int32(n.args[dir])), path}, nil
	}
}

// stat describes the file, anywhere, to which the path in an argument leads. It is zero if there is none.
func (n *notification) stat(dir, arg int) (f openFile) {
	if w, err := n.way(dir, arg); err == nil {
		f.link = w.followed(true)
		_ = unix.Stat(f.link, &f.Stat_t)
	}
	return f
}

// followed returns the way as a path without symbolic links, because the kernel would follow an absolute one from the root of this process.
// A link in the last name stays, unless "last" is set.
func (w way) followed(last bool) string {
	const mostLinks = 40
	for links := 0; strings.Trim(w.rest, "/") != ""; {
		name, rest, _ := strings.Cut(strings.Trim(w.rest, "/"), "/")
		target, err := os.Readlink(w.start + "/" + name)
		switch {
		case err != nil || rest == "" && !last || links == mostLinks:
			w.start, w.rest = w.start+"/"+name, rest
		case filepath.IsAbs(target):
			w, links = wayFromRoot(w.tid, target+"/"+rest), links+1
		default:
			w.rest, links = target+"/"+rest, links+1
		}
	}
	path := strings.TrimRight(w.start, "/")
	if target, err := os.Readlink(path); last && err == nil && filepath.IsAbs(target) { // such as /proc/self/fd/3
		return inRootOf(w.tid, target)
	}
	return path
}

// inRootOf returns a path that opens a file which /proc has named for a thread.
func inRootOf(tid uint32, seen string) string {
	root := fmt.Sprintf("/proc/%d/root", tid)
	name, _ := os.Readlink(root) // it fails only if the thread has ended
	if rest, ok := below(name, seen); ok {
		return root + rest
	}
	return seen
}

// path returns the path in an argument. Symbolic links in it are resolved, except for the last name.
func (s *session) path(n *notification, dir, arg int) (string, bool) {
	w, ok := s.way(n, dir, arg)
	if !ok {
		return "", false
	}
	return s.resolve(n.tid, w.followed(false))
}

// resolve returns the name of what a followed way leads to. That need not exist, but its directory must.
func (s *session) resolve(tid uint32, path string) (string, bool) {
	parent, name := filepath.Split(path)
	if name == "." || name == ".." {
		parent, name = path, ""
	}
	fd, err := unix.Open(parent, unix.O_PATH|unix.O_DIRECTORY|unix.O_CLOEXEC, 0)
	if err != nil {
		return "", false
	}
	defer closeFD(fd)
	link := fmt.Sprintf("/proc/self/fd/%d", fd)
	parent, err = os.Readlink(link)
	seen := filepath.Join(parent, name)
	if path = link + "/" + name; s.disk.contains(seen) {
		return seen, err == nil
	}
	var st unix.Stat_t
	if unix.Lstat(path, &st) == nil && st.Mode&unix.S_IFMT != unix.S_IFLNK { // it may be a mount point itself
		link = path
	}
	return s.ownName(tid, link, seen), err == nil
}

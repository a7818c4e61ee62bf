package container

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"syscall"
)

// mount makes a file or folder of the site appear in the container.
type mount struct {
	Source   string
	Target   string // without symbolic links
	ReadOnly bool
}

// view is the files as the container sees them. The first mount is the root, and a later one covers earlier ones.
type view []mount

// endless stands for a path whose links have no end, both in the container and in the site. No file of the site can have this name.
const endless = "/dev/null/loop"

var errEndless = errors.New("its symbolic links form a loop: correct them in the image")

// resolve follows the symbolic links in an absolute path of the container. The path need not exist.
func (v view) resolve(name string) string {
	const mostLinks = 40
	done, rest := "/", strings.Split(name, "/")
	for links := 0; len(rest) > 0; {
		next := path.Join(done, rest[0])
		target, err := os.Readlink(v.source(next))
		switch rest = rest[1:]; {
		case err != nil:
			done = next
			continue
		case links == mostLinks:
			return endless
		case path.IsAbs(target):
			done = "/"
		}
		rest, links = append(strings.Split(target, "/"), rest...), links+1
	}
	return done
}

// source returns the site's path for a resolved one.
func (v view) source(resolved string) string {
	if resolved == endless { // below the root, its parts could be links, which the site would follow from its own root
		return endless
	}
	for _, m := range slices.Backward(v[1:]) {
		if rest, ok := below(m.Target, resolved); ok {
			return m.Source + rest
		}
	}
	return v[0].Source + resolved
}

// file returns where the site finds what the container calls by this path.
func (v view) file(name string) string { return v.source(v.resolve(name)) }

// below returns what follows a folder in a path: nothing, or a text that begins with a slash.
func below(folder, name string) (rest string, ok bool) {
	rest, ok = strings.CutPrefix(name, strings.TrimSuffix(folder, "/"))
	return rest, ok && (rest == "" || rest[0] == '/')
}

// with returns the view with a further mount, and makes the mount point if it is missing.
func (v view) with(m mount) (view, error) {
	m.Target = v.resolve(m.Target)
	info, err := os.Stat(m.Source)
	if err != nil {
		return v, err
	}
	point := v.source(m.Target)
	switch existing, err := os.Stat(point); {
	case m.Target == endless:
		return v, errEndless
	case m.Target == "/":
		return v, errors.New("it would cover the whole image")
	case err == nil && existing.IsDir() != info.IsDir():
		return v, errors.New("a file cannot be mounted over a folder, nor a folder over a file")
	case err == nil:
	case info.IsDir():
		if err := makeFolders(point); err != nil {
			return v, err
		}
	default:
		if err := errors.Join(makeFolders(path.Dir(point)), touch(point)); err != nil {
			return v, err
		}
	}
	return append(slices.Clip(v), m), nil
}

// touch makes an empty file without a write, which a disk would take for data outside the volumes.
func touch(name string) error {
	return wrap("make "+name, syscall.Mknod(name, syscall.S_IFREG|0o644, 0))
}

func wrap(action string, err error) error {
	if err != nil {
		return fmt.Errorf("%s: %w", action, err)
	}
	return nil
}

// makeFolders makes the missing folders of a path so that every user can enter them, whatever the umask is.
func makeFolders(dir string) error {
	if dir == endless {
		return errEndless
	}
	if _, err := os.Stat(dir); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if err := makeFolders(path.Dir(dir)); err != nil {
		return err
	}
	return errors.Join(os.MkdirAll(dir, 0o755), os.Chmod(dir, 0o755))
}

// replace writes a file of the container. If it was a link, the link is replaced.
func (v view) replace(name string, text []byte) error {
	dir := v.file(path.Dir(name))
	if err := makeFolders(dir); err != nil {
		return wrap(path.Dir(name), err)
	}
	file := path.Join(dir, path.Base(name))
	return errors.Join(os.RemoveAll(file), os.WriteFile(file, text, 0o644), os.Chmod(file, 0o644))
}

// open lets every user pass through the folders of the image that lead to a path, such as /root.
func (v view) open(name string) error {
	resolved := v[:1].resolve(name)
	if resolved == endless {
		return wrap(name, errEndless)
	}
	for dir := path.Dir(resolved); dir != "/"; dir = path.Dir(dir) {
		if info, err := os.Stat(v[0].Source + dir); err == nil && info.Mode()&0o111 != 0o111 {
			if err := os.Chmod(v[0].Source+dir, info.Mode()|0o111); err != nil {
				return err
			}
		}
	}
	return nil
}

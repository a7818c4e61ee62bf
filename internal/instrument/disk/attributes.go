//go:build linux && (amd64 || arm64)

package disk

import (
	"errors"
	"maps"
	"strings"

	"golang.org/x/sys/unix"
)

// attributes are the mode and the extended attributes of a file. As an entry in the journal, they are those before the change.
type attributes struct {
	path     string
	mode     uint32
	extended map[string]string // only those of the namespace "user", which need no rights
}

const mostAttributeBytes = 64 << 10 // the kernel's limit for the list, and for a value

func readAttributes(path string) (a attributes, err error) {
	var st unix.Stat_t
	if err := unix.Lstat(path, &st); err != nil {
		return a, err
	}
	a = attributes{path: path, mode: st.Mode & 0o7777, extended: map[string]string{}}
	buffer := make([]byte, mostAttributeBytes)
	n, _ := unix.Llistxattr(path, buffer) // not every file system has them
	for name := range strings.SplitSeq(string(buffer[:max(0, n)]), "\x00") {
		if !strings.HasPrefix(name, "user.") {
			continue
		}
		if n, err := unix.Lgetxattr(path, name, buffer); err == nil {
			a.extended[name] = string(buffer[:n])
		}
	}
	return a, nil
}

// setAttribute returns the handler of a call that changes an attribute. Without a path, it is that of the descriptor.
func setAttribute(descriptor, path int) handler {
	return func(s *session, n *notification) answer {
		f, ok := openFile{}, false
		if path == noArgument || descriptor != noArgument && s.word(n, n.args[path])&0xff == 0 {
			f, ok = s.file(n, descriptor)
		} else {
			f, ok = s.named(n, descriptor, path, true)
		}
		if !ok || f.Nlink == 0 {
			return proceed
		}
		d, op := s.disk, s.operation(n, kindAttributes, f.path, identity{})
		return op.run(func() unix.Errno {
			before, err := readAttributes(f.path)
			c := d.newChange(nil, span{}, true)
			c.undo, c.by = before, d.owner()
			op.record = func() {
				if now, _ := readAttributes(f.path); err == nil && (now.mode != before.mode || !maps.Equal(now.extended, before.extended)) {
					d.add(c)
					d.touch(f.path)
				}
				d.mark(f.id(), c.number, false)
				d.mark(identityAt(f.path), c.number, false) // an overlay may have copied it
			}
			return 0
		})
	}
}

func (attributes) discard() error { return nil }

func (a attributes) undo() (path, text string, err error) {
	now, err := readAttributes(a.path)
	errs := []error{err, unix.Chmod(a.path, a.mode|0o200)} // extended attributes need the right to write
	for name := range now.extended {
		errs = append(errs, unix.Removexattr(a.path, name))
	}
	for name, value := range a.extended {
		errs = append(errs, unix.Setxattr(a.path, name, []byte(value), 0))
	}
	return a.path, "lost a change of its mode or attributes", errors.Join(append(errs, unix.Chmod(a.path, a.mode))...)
}

//go:build linux && (amd64 || arm64)

package disk

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"golang.org/x/sys/unix"
)

// nameChange is an entry in the journal that creates, replaces or removes a name.
type nameChange struct {
	path     string
	from     string // a rename: the former name
	source   string // the name outside the data directory that the file had
	exchange bool   // the rename gave each file the other's name
	was      object // what was at path before
}

// object is what a name stood for. The zero value is nothing.
type object struct {
	id   identity
	file *heldFile
	link string      // the name that a power loss gives the file in Disk.kept
	dir  fs.FileMode // for a directory: its mode; only an empty directory can be removed

	user, group int // of that directory
}

// identityAt returns what a name stands for; zero if it does not exist.
func identityAt(path string) identity {
	info, err := os.Lstat(path)
	if err != nil {
		return identity{}
	}
	return identityOf(info)
}

func openat2(s *session, n *notification) answer { return s.open(n, 0, 1, s.word(n, n.args[2])) }

// open handles the system calls that open a file, if they create or truncate it.
func (s *session) open(n *notification, dir, arg int, flags uint64) answer {
	if flags&(unix.O_CREAT|unix.O_TRUNC) == 0 || flags&unix.O_PATH != 0 {
		return proceed
	}
	f, exists := s.named(n, dir, arg, flags&(unix.O_NOFOLLOW|unix.O_EXCL) == 0)
	switch {
	case !exists && flags&unix.O_CREAT != 0 && s.disk.contains(f.path):
		return s.changeName(n, kindCreate, nameChange{path: f.path})
	case exists && flags&unix.O_TRUNC != 0 && flags&unix.O_EXCL == 0 && isRegular(&f.Stat_t):
		return s.truncate(n, &f, 0)
	}
	return proceed
}

// name returns the handler of a call that creates or removes the name in its arguments.
func name(k kind, dir, arg int) handler {
	return func(s *session, n *notification) answer {
		path, ok := s.path(n, dir, arg)
		if ok && s.disk.contains(path) {
			return s.changeName(n, k, nameChange{path: path})
		}
		if ok && k == kindRemove {
			s.disk.mu.Lock()
			defer s.disk.mu.Unlock()
			s.disk.outside.removed(path)
		}
		return proceed
	}
}

func link(fromDir, fromArg, toDir, toArg int) handler {
	return func(s *session, n *notification) answer {
		to, ok := s.path(n, toDir, toArg)
		if !ok || !s.disk.contains(to) {
			return proceed
		}
		from, _ := s.path(n, fromDir, fromArg) // a file from O_TMPFILE has none
		return s.changeName(n, kindCreate, nameChange{path: to, source: from})
	}
}

func rename(fromDir, fromArg, toDir, toArg int) handler {
	return func(s *session, n *notification) answer {
		from, ok := s.path(n, fromDir, fromArg)
		to, ok2 := s.path(n, toDir, toArg)
		d, exchange := s.disk, n.nr == unix.SYS_RENAMEAT2 && n.args[4]&unix.RENAME_EXCHANGE != 0
		switch info, err := os.Lstat(from); {
		case !ok || !ok2:
			return proceed
		case !d.contains(from) && !d.contains(to):
			d.mu.Lock()
			defer d.mu.Unlock()
			d.outside.renamed(from, to)
			return proceed
		case d.contains(from) && d.contains(to):
			return s.changeName(n, kindRename, nameChange{path: to, from: from, exchange: exchange})
		case err != nil:
			return proceed
		case exchange || info.IsDir():
			d.mu.Lock()
			defer d.mu.Unlock()
			d.blind(to, "it was moved across the border of the data directory")
			return proceed
		case d.contains(from):
			return s.changeName(n, kindRemove, nameChange{path: from})
		}
		return s.changeName(n, kindRename, nameChange{path: to, source: from})
	}
}

// changeName passes a call that changes a name. The call has succeeded if one of its names then stands for something else. One name is not
// enough: the result may be read after the program has ended, and after another program has removed the file.
func (s *session) changeName(n *notification, k kind, nc nameChange) answer {
	d, op := s.disk, s.operation(n, k, nc.path, identity{})
	return op.run(func() unix.Errno {
		if k != kindCreate {
			d.settle(nc.path)
			d.settle(nc.from)
		}
		was, moved := identityAt(nc.path), identityAt(nc.from)
		if exists := was != (identity{}); k == kindCreate && exists || k == kindRemove && !exists {
			op.visible = func() bool { return true } // it changes no name
			return 0
		}
		book, ok := d.meterName(n, nc)
		if !ok {
			return unix.ENOSPC
		}
		c := d.newChange(nil, span{}, true)
		if !nc.exchange {
			nc.was, c.scratch = d.keep(nc.path)
			d.noteRemoval(nc.was)
		}
		c.undo, c.by = nc, d.owner()
		d.touch(nc.from)
		d.touch(nc.path)
		op.visible = func() bool { return identityAt(nc.path) != was }
		op.record = func() {
			now := identityAt(nc.path)
			if now == was && identityAt(nc.from) == moved {
				c.scratch = 0
				d.drop(c)
				return
			}
			d.add(c)
			book()
			nc.was.file.spill()
			for _, id := range []identity{identityAt(filepath.Dir(nc.path)), identityAt(filepath.Dir(nc.from)), was} {
				d.mark(id, c.number, false)
			}
			d.mark(now, c.number, k == kindCreate)
			if d.outside.unsynced(nc.source) {
				d.blind(nc.path, "it was written outside the data directory, and moved in without a sync")
			}
		}
		return 0
	})
}

// keep preserves what is behind a name that is about to be removed or replaced. It also returns how much space that takes.
func (d *Disk) keep(path string) (object, int64) {
	info, err := os.Lstat(path)
	if errors.Is(err, fs.ErrNotExist) {
		return object{}, 0
	}
	if err == nil && info.IsDir() {
		st := info.Sys().(*syscall.Stat_t)
		return object{id: identityOf(info), dir: info.Mode(), user: int(st.Uid), group: int(st.Gid)}, 0
	}
	h, err := d.holdFile(path)
	if err != nil {
		d.unobserved = cannotKeep + err.Error()
		return object{}, 0
	}
	return object{id: h.id(), file: h, link: filepath.Join(d.keptFor(path), fmt.Sprint(d.number))}, h.Size
}

func (c nameChange) discard() error {
	if c.was.file == nil {
		return nil
	}
	return c.was.file.release()
}

func (c nameChange) undo() (path, text string, err error) {
	switch from := filepath.Base(c.from); {
	case c.exchange:
		return c.path, "lost its exchange with " + from, unix.Renameat2(unix.AT_FDCWD, c.path, unix.AT_FDCWD, c.from, unix.RENAME_EXCHANGE)
	case c.from != "":
		text, err = "lost the rename from "+from, os.Rename(c.path, c.from)
	case c.was == object{}:
		text, err = "lost its creation", os.RemoveAll(c.path)
	default:
		text = "is back after it was removed or replaced"
	}
	switch {
	case err != nil:
	case c.was.link != "":
		err = os.Rename(c.was.link, c.path)
	case c.was.dir != 0:
		if err = os.Mkdir(c.path, 0o700); err == nil {
			_ = os.Lchown(c.path, c.was.user, c.was.group) // fails only where this process and the program are the same user
			err = os.Chmod(c.path, c.was.dir)
		}
	}
	return c.path, text, err
}

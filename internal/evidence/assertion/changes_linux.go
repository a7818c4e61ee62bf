package assertion

import (
	"encoding/binary"
	"errors"
	"maps"
	"os"
	"path"
	"slices"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

// changes learns from inotify which files of a run are written.
type changes struct {
	writers map[string]int // by file: how often it was closed after a write

	run     string
	fd      int               // negative: there is no inotify
	partial bool              // a limit of the kernel was reached
	folders map[uint32]string // by watch
	changed map[string]bool   // since the last await
	written map[string]bool   // since they were last closed
	buffer  [64 << 10]byte
}

func watchChanges(run string) *changes {
	c := &changes{run: run, writers: map[string]int{}, folders: map[uint32]string{}, changed: map[string]bool{}, written: map[string]bool{}}
	var err error
	if c.fd, err = unix.InotifyInit1(unix.IN_CLOEXEC | unix.IN_NONBLOCK); err != nil {
		c.fd = -1
	}
	c.add(".")
	return c
}

// add notes a file that matches filePattern, or watches a folder that can lead to one.
func (c *changes) add(name string) {
	levels, depth, mask := strings.Split(filePattern, "/"), 1+strings.Count(name, "/"), uint32(unix.IN_CREATE|unix.IN_MOVED_TO|unix.IN_ONLYDIR)
	switch matches, _ := path.Match(path.Join(levels[:depth]...), name); { // the pattern is valid
	case !matches:
		return
	case depth == len(levels):
		c.changed[name] = true
		return
	case depth == len(levels)-1:
		mask |= unix.IN_MODIFY | unix.IN_CLOSE_WRITE
	}
	watch, err := unix.InotifyAddWatch(c.fd, path.Join(c.run, name), mask)
	if err != nil {
		c.partial = c.partial || !errors.Is(err, unix.ENOTDIR) && !errors.Is(err, unix.ENOENT)
		return
	}
	c.folders[uint32(watch)] = name
	entries, _ := os.ReadDir(path.Join(c.run, name)) // it may be gone again
	for _, e := range entries {
		c.add(path.Join(name, e.Name()))
	}
}

// await waits for changes, and returns their files. Unless it is complete, others may have changed too.
func (c *changes) await(limit time.Duration) (paths []string, complete bool) {
	if c.partial {
		limit = min(limit, pollPause)
	}
	_, _ = unix.Poll([]unix.PollFd{{Fd: int32(c.fd), Events: unix.POLLIN}}, int(limit.Milliseconds())) // the caller comes again
	n, _ := unix.Read(c.fd, c.buffer[:])
	for rest := c.buffer[:max(0, n)]; len(rest) >= unix.SizeofInotifyEvent; {
		number := binary.NativeEndian.Uint32
		end := unix.SizeofInotifyEvent + number(rest[12:])
		c.take(number(rest), number(rest[4:]), unix.ByteSliceToString(rest[unix.SizeofInotifyEvent:end]))
		rest = rest[end:]
	}
	paths = slices.Collect(maps.Keys(c.changed))
	clear(c.changed)
	return paths, !c.partial
}

func (c *changes) take(watch, mask uint32, base string) {
	switch name := path.Join(c.folders[watch], base); {
	case mask&unix.IN_Q_OVERFLOW != 0:
		c.add(".")
	case mask&unix.IN_IGNORED != 0:
		delete(c.folders, watch)
	case mask&unix.IN_CLOSE_WRITE == 0:
		if c.add(name); mask&unix.IN_MODIFY != 0 {
			c.written[name] = true
		}
	case c.written[name]:
		c.writers[name]++
		delete(c.written, name)
	}
}

func (c *changes) close() error {
	if c.fd < 0 {
		return nil
	}
	return unix.Close(c.fd)
}

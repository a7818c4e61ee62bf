package host

import (
	"encoding/binary"
	"errors"
	"fmt"

	"golang.org/x/sys/unix"
)

// Watch tells whether any process has used a file. It does not slow that process down. A nil Watch sees nothing.
type Watch struct{ inotify int }

// WatchReads watches the files in a folder for reads.
func WatchReads(dir string) (*Watch, error) {
	return newWatch(dir, unix.IN_ACCESS|unix.IN_EXCL_UNLINK)
}

// WatchOpens watches a file for being opened. Reads through a mapping could not be seen.
func WatchOpens(file string) (*Watch, error) { return newWatch(file, unix.IN_OPEN) }

func newWatch(path string, events uint32) (*Watch, error) {
	inotify, err := unix.InotifyInit1(unix.IN_CLOEXEC | unix.IN_NONBLOCK)
	if err != nil {
		return nil, fmt.Errorf("watch %s: %w: raise the sysctl fs.inotify.max_user_instances", path, err)
	}
	if _, err := unix.InotifyAddWatch(inotify, path, events); err != nil {
		return nil, errors.Join(fmt.Errorf("watch %s: %w", path, err), unix.Close(inotify))
	}
	return &Watch{inotify}, nil
}

// Used reports whether that has happened since the last call. The kernel merges equal events, so one read gets them all.
func (w *Watch) Used() bool {
	if w == nil {
		return false
	}
	events := make([]byte, 1<<16)
	n, _ := unix.Read(w.inotify, events) // it fails if there is no event
	for events = events[:max(n, 0)]; len(events) > 0; events = events[unix.SizeofInotifyEvent+binary.NativeEndian.Uint32(events[12:]):] {
		if mask := binary.NativeEndian.Uint32(events[4:]); mask&(unix.IN_ACCESS|unix.IN_OPEN) != 0 && mask&unix.IN_ISDIR == 0 {
			return true
		}
	}
	return false
}

// Close ends the watch.
func (w *Watch) Close() error {
	if w == nil {
		return nil
	}
	return unix.Close(w.inotify)
}

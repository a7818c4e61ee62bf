package local

import (
	"io"
	"slices"
	"sync"
	"syscall"

	"golang.org/x/sys/unix"

	"whitewater/internal/base/descriptor"
)

// pipes are those from which output is being copied to the logs.
type pipes struct {
	mu  sync.Mutex
	all []unix.PollFd
}

// HasUnreadOutput reports whether a process has printed something that the harness has not read yet. It may be waiting for room.
func (l *Launcher) HasUnreadOutput() bool {
	l.pipes.mu.Lock()
	defer l.pipes.mu.Unlock()
	ready, _ := unix.Poll(l.pipes.all, 0)
	return ready != 0
}

// watch adds a pipe until the result is called.
func (p *pipes) watch(fd int) (forget func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.all = append(p.all, unix.PollFd{Fd: int32(fd), Events: unix.POLLIN})
	return func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		i := slices.IndexFunc(p.all, func(one unix.PollFd) bool { return int(one.Fd) == fd })
		p.all = slices.Delete(p.all, i, i+1)
	}
}

// ReadFrom is how [io.Copy] shows the pipe that package exec has made.
func (w *lineWatcher) ReadFrom(r io.Reader) (int64, error) {
	forget := func() {}
	if pipe, ok := r.(syscall.Conn); ok {
		_ = descriptor.Use(pipe, func(fd int) error { forget = w.pipes.watch(fd); return nil }) // if it is closed, the copy fails
	}
	defer forget()
	return io.Copy(struct{ io.Writer }{w}, r)
}

//go:build linux && (amd64 || arm64)

package diskfault

import (
	"errors"
	"os"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

// session receives the notifications of one started program and of its children.
type session struct {
	disk     *Disk
	listener int
	ended    chan struct{} // closed when no process is left
}

// notification is struct seccomp_notif: a thread waits in a system call.
type notification struct {
	id    uint64
	tid   uint32
	flags uint32
	nr    int32
	arch  uint32
	ip    uint64
	args  [6]uint64
}

// response is struct seccomp_notif_resp.
type response struct {
	id    uint64
	value int64
	errno int32 // negative
	flags uint32
}

// answer says how a system call ends. Unless "run" or "later" is set, the call is not executed and returns errno; 0 means success.
type answer struct {
	errno unix.Errno
	run   bool // the kernel executes the call
	later bool // a goroutine sends the answer later
}

var (
	proceed = answer{run: true}
	later   = answer{later: true}
)

func (d *Disk) supervise(listener int) {
	d.mu.Lock()
	defer d.mu.Unlock()
	s := &session{disk: d, listener: listener, ended: make(chan struct{})}
	d.sessions = append(d.sessions, s)
	go s.run()
}

func (s *session) run() {
	if err := s.receive(); err != nil {
		s.disk.mu.Lock()
		s.disk.unobserved = err.Error()
		s.disk.mu.Unlock()
	}
	close(s.ended)
	s.disk.mu.Lock() // the goroutines that session.sync starts use the listener while they hold this lock
	defer s.disk.mu.Unlock()
	closeFD(s.listener)
	s.listener = -1
}

// receive answers notifications until no process is left.
func (s *session) receive() error {
	for {
		fds := []unix.PollFd{{Fd: int32(s.listener), Events: unix.POLLIN}}
		if _, err := unix.Poll(fds, -1); err != nil && !errors.Is(err, unix.EINTR) {
			return os.NewSyscallError("poll", err)
		}
		if fds[0].Revents&unix.POLLIN == 0 {
			if fds[0].Revents != 0 {
				return nil
			}
			continue
		}
		n := notification{}
		switch errno := control(s.listener, unix.SECCOMP_IOCTL_NOTIF_RECV, unsafe.Pointer(&n)); errno {
		case 0:
			if a := s.handle(&n); !a.later {
				s.send(n.id, a)
			}
		case unix.ENOENT, unix.EINTR: // the thread was killed
		default:
			return os.NewSyscallError("receive a notification", errno)
		}
	}
}

func control(fd int, request uintptr, data unsafe.Pointer) unix.Errno {
	_, _, errno := unix.Syscall(unix.SYS_IOCTL, uintptr(fd), request, uintptr(data))
	return errno
}

func (s *session) handle(n *notification) answer {
	for _, c := range intercepts {
		if c.nr == n.nr && c.handle != nil { // the kernel applies the rules that only refuse
			return c.handle(s, n)
		}
	}
	return proceed
}

// send ends a system call. It returns false if the thread was killed.
func (s *session) send(id uint64, a answer) bool {
	r := response{id: id, errno: -int32(a.errno)}
	if a.run {
		r.flags = unix.SECCOMP_USER_NOTIF_FLAG_CONTINUE
	}
	return control(s.listener, unix.SECCOMP_IOCTL_NOTIF_SEND, unsafe.Pointer(&r)) == 0
}

// sync answers a call that makes changes durable, after Fault.SyncDelay. Normally it lets the kernel run the call, and then calls
// durable(). With Fault.SyncError the call fails. With Fault.SyncLost, the answer is the result of lost().
func (s *session) sync(n *notification, durable func(), lost func() answer) answer {
	d, id := s.disk, n.id
	go func() {
		d.mu.Lock()
		defer d.mu.Unlock()
		s.delay()
		switch {
		case d.fault.SyncError:
			d.hits++
			s.send(id, answer{errno: unix.EIO})
		case d.fault.SyncLost:
			d.hits++
			s.send(id, lost())
		case s.send(id, proceed):
			durable()
		}
	}()
	return later
}

// delay waits for Fault.SyncDelay. The caller holds Disk.mu, and delay releases it while waiting.
func (s *session) delay() {
	d, begin := s.disk, time.Now()
	for first := true; ; first = false {
		left := d.fault.SyncDelay - time.Since(begin)
		if left <= 0 {
			return
		}
		if first {
			d.hits++
		}
		changed, timer := d.changed, time.NewTimer(left)
		d.mu.Unlock()
		ended := false
		select {
		case <-timer.C:
		case <-changed:
		case <-s.ended:
			ended = true
		}
		timer.Stop()
		d.mu.Lock()
		if ended {
			return // the program has ended, so the caller's send will fail
		}
	}
}

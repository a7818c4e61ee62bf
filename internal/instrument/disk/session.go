//go:build linux && (amd64 || arm64)

package disk

import (
	"errors"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"

	"whitewater/internal/instrument/tracer"
)

// session receives the notifications of one started program and of its children.
type session struct {
	disk       *Disk
	listener   int
	calls      []call        // intercepts, whose handlers cannot refer to it
	gone       chan struct{} // closed when no process is left
	ended      chan struct{} // closed when all that they did is recorded
	pending    sync.WaitGroup
	rings      rings
	unanswered openCalls
	views      sync.Map                       // a view for the id of each mount that was met
	tracer     func() (*tracer.Tracer, error) // for processes that have none yet

	noNewRights bool
	endedAt     time.Time // Disk.mu guards it
	exposure    exposure

	latest     atomic.Pointer[notification]
	staller    atomic.Pointer[Trap] // holds all calls until it is released
	traces     atomic.Bool          // the tracer has attached to a process
	mayProtect atomic.Bool          // a file is mapped that mprotect can make writable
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
	value int64 // the result of a success
	run   bool  // the kernel executes the call
	later bool  // the handler has sent the answer, or a goroutine will
}

var (
	proceed = answer{run: true}
	later   = answer{later: true}
)

func (d *Disk) supervise(listener int, noNewRights bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	s := &session{disk: d, listener: listener, calls: intercepts, gone: make(chan struct{}), ended: make(chan struct{})}
	s.tracer, s.noNewRights = sync.OnceValues(s.startTracer), noNewRights
	if d.starts++; !areUsed(d.disks) {
		d.compared = d.now()
		clear(d.watches)
	}
	d.owner().sessions = append(d.owner().sessions, s)
	go s.run()
}

func (s *session) run() {
	defer close(s.ended)
	d, isGuest := s.disk.owner(), s.disk.visits != nil
	if !isGuest {
		s.pending.Go(s.passTime)
	}
	err := s.receive()
	close(s.gone)
	s.pending.Wait()
	d.mu.Lock()
	defer d.mu.Unlock()
	if err != nil {
		d.unobserved = err.Error()
	}
	closeFD(s.listener)
	s.listener, s.endedAt, s.disk.lastEnded = -1, time.Now(), s
	d.sessions = slices.DeleteFunc(d.sessions, func(other *session) bool { return other == s })
	if d.awaitThose(func(op *operation) bool { return op.session == s }); !isGuest || s.disk.written > 0 || len(d.sessions) == 0 {
		d.compareAll() // too slow for each health check
	}
	d.endedAfter = d.number
}

// passTime does what needs no call of the program.
func (s *session) passTime() {
	ticker := time.NewTicker(compareInterval)
	defer ticker.Stop()
	for d := s.disk; ; {
		select {
		case <-s.gone:
			return
		case <-ticker.C:
			d.mu.Lock()
			d.compareAll()
			d.age()
			d.mu.Unlock()
		}
	}
}

// receive answers notifications until no process is left.
func (s *session) receive() error {
	for {
		s.unanswered.receiving.Store(false)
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
		s.unanswered.receiving.Store(true)
		switch errno := control(s.listener, unix.SECCOMP_IOCTL_NOTIF_RECV, unsafe.Pointer(&n)); errno {
		case 0:
			s.noteOpen(&n, eventWait{})
			s.noteInterruptions(s.latest.Swap(&n), &n)
			s.disk.returned(n.tid)
			s.disk.owner().syncIfDue()
			s.serve(&n)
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

func (s *session) serve(n *notification) {
	if s.holds(n) {
		return
	}
	if a := s.handle(n); !a.later {
		s.send(n.id, a)
	}
}

func (s *session) handle(n *notification) answer {
	if n.arch != arch || n.nr >= firstX32 {
		s.disk.mu.Lock()
		defer s.disk.mu.Unlock()
		s.disk.blind(s.disk.dir, "the program makes 32-bit system calls")
		return proceed
	}
	for _, c := range s.calls {
		if c.matches(n) {
			return c.handle(s, n)
		}
	}
	return proceed
}

// send ends a system call. It returns false if the thread was killed.
func (s *session) send(id uint64, a answer) bool {
	defer s.unanswered.byID.Delete(id)
	r := response{id: id, value: a.value, errno: -int32(a.errno)}
	if a.run {
		r.flags = unix.SECCOMP_USER_NOTIF_FLAG_CONTINUE
	}
	return control(s.listener, unix.SECCOMP_IOCTL_NOTIF_SEND, unsafe.Pointer(&r)) == 0
}

// waits reports whether a thread still waits for the answer. If not, it was killed.
func (s *session) waits(n *notification) bool {
	return control(s.listener, unix.SECCOMP_IOCTL_NOTIF_ID_VALID, unsafe.Pointer(&n.id)) == 0
}

// background answers a call later, so that other calls are served meanwhile. do runs with Disk.mu held.
func (s *session) background(do func()) {
	s.pending.Go(func() {
		s.disk.mu.Lock()
		defer s.disk.mu.Unlock()
		do()
	})
}

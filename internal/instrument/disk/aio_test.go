//go:build linux && (amd64 || arm64)

package disk

import (
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

// aioProgram makes asynchronous requests in the test program. All that the kernel reads is in memory that does not move.
type aioProgram struct {
	context  uintptr
	memory   *aioMemory
	fd, ends int
	wait     string
}

type aioMemory struct {
	page    [pageSize]byte
	block   controlBlock
	address uintptr
	vector  [2]memoryPart
	event   event
	ring    *ringHeader
	timeout unix.Timespec
}

func addressOf[T any](p *T) uint64 { return uint64(uintptr(unsafe.Pointer(p))) }

// performAIO writes a page of "x" to a file. "how" lists, with commas, the flags of the file, the requests and the way to wait for them.
func performAIO(name, how string) error {
	words := strings.Split(how, ",")
	flags, rwFlags, p := unix.O_RDWR, uint32(0), &aioProgram{}
	for _, w := range words {
		flags |= map[string]int{"direct": unix.O_DIRECT, "o_dsync": unix.O_DSYNC}[w]
		rwFlags |= map[string]uint32{"rwf_dsync": unix.RWF_DSYNC, "nowait": unix.RWF_NOWAIT}[w]
	}
	mapped, err := unix.Mmap(-1, 0, 2*pageSize, unix.PROT_READ|unix.PROT_WRITE, unix.MAP_ANONYMOUS|unix.MAP_PRIVATE)
	if err != nil {
		return err
	}
	m := (*aioMemory)(unsafe.Pointer(&mapped[0]))
	if _, _, errno := unix.Syscall(unix.SYS_IO_SETUP, 1, uintptr(addressOf(&m.ring)), 0); errno != 0 {
		return errno
	}
	p.memory, p.context = m, uintptr(addressOf(m.ring))
	p.fd, err = unix.Open(name, flags, 0)
	p.ends, _ = unix.Eventfd(0, 0)
	page := addressOf(&m.page)
	copy(m.page[:], strings.Repeat("x", pageSize))
	m.vector = [2]memoryPart{{page, 1024}, {page + 1024, pageSize - 1024}}
	for _, w := range words {
		switch w {
		case "ring", "eventfd", "hasty":
			p.wait = w
		case "write":
			err = errors.Join(err, p.do(controlBlock{command: aioWrite, buffer: page, length: pageSize, rwFlags: rwFlags}, pageSize))
		case "vector":
			err = errors.Join(err, p.do(controlBlock{command: aioWriteVector, buffer: addressOf(&m.vector), length: 2, rwFlags: rwFlags}, pageSize))
		case "fsync", "fdsync":
			err = errors.Join(err, p.do(controlBlock{command: map[string]uint16{"fsync": aioSync, "fdsync": aioDataSync}[w]}, 0))
		case "read":
			clear(m.page[:])
			if err = errors.Join(err, p.do(controlBlock{command: aioReadVector, buffer: addressOf(&m.vector), length: 2}, pageSize)); m.page[pageSize-1] != 'x' {
				err = errors.Join(err, errors.New("read nothing"))
			}
		case "poll":
			err = errors.Join(err, p.do(controlBlock{command: aioPoll, fd: uint32(p.ends), buffer: unix.POLLOUT}, unix.POLLOUT))
		case "wrap":
			for range m.ring.Slots + 1 {
				err = errors.Join(err, p.do(controlBlock{command: aioRead, buffer: page}, 0))
			}
		case "timeout", "signal", "destroy":
			err = errors.Join(err, p.idle(w))
		}
	}
	return err
}

func (p *aioProgram) do(b controlBlock, want int64) error {
	m := p.memory
	if b.data = 7; b.fd == 0 {
		b.fd = uint32(p.fd)
	}
	if p.wait == "eventfd" {
		b.flags, b.eventFD = aioSignals, uint32(p.ends)
	}
	m.block, m.address = b, uintptr(addressOf(&m.block))
	errno := unix.EINTR
	for errno == unix.EINTR {
		_, _, errno = unix.Syscall(unix.SYS_IO_SUBMIT, p.context, 1, uintptr(addressOf(&m.address)))
	}
	if errno != 0 {
		return fmt.Errorf("submit: %w", errno)
	}
	switch p.wait {
	case "hasty":
		return nil
	case "eventfd":
		var count [8]byte
		if _, err := unix.Read(p.ends, count[:]); err != nil || binary.NativeEndian.Uint64(count[:]) != 1 {
			return fmt.Errorf("the eventfd has %v (%w)", count, err)
		}
		fallthrough
	case "ring":
		for atomic.LoadUint32(&m.ring.Tail) == m.ring.Head {
			_, _ = unix.Poll(nil, 1)
		}
		m.event = *(*event)(unsafe.Add(unsafe.Pointer(m.ring), 32*(1+m.ring.Head)))
		m.ring.Head = (m.ring.Head + 1) % m.ring.Slots
	default:
		for errno = unix.EINTR; errno == unix.EINTR; {
			_, errno = p.events(0)
		}
	}
	if m.event.Result < 0 {
		return fmt.Errorf("event: %w", unix.Errno(-m.event.Result))
	} else if errno != 0 || m.event != (event{Data: 7, Request: addressOf(&m.block), Result: want}) {
		return fmt.Errorf("got %+v (%w)", m.event, errno)
	}
	return nil
}

func (p *aioProgram) events(timeout uint64) (uintptr, unix.Errno) {
	n, _, errno := unix.Syscall6(unix.SYS_IO_GETEVENTS, p.context, 1, 1, uintptr(addressOf(&p.memory.event)), uintptr(timeout), 0)
	return n, errno
}

// idle waits for an event that never comes, until something else ends the wait.
func (p *aioProgram) idle(until string) error {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	tid, timeout, want := unix.Gettid(), uint64(0), unix.Errno(0)
	switch until {
	case "timeout":
		p.memory.timeout.Nsec, timeout = 1e6, addressOf(&p.memory.timeout)
	case "signal":
		want = unix.EINTR
		go func() {
			for range time.Tick(100 * time.Millisecond) {
				_ = unix.Tgkill(os.Getpid(), tid, unix.SIGURG)
			}
		}()
	case "destroy":
		want = unix.EINVAL
		time.AfterFunc(50*time.Millisecond, func() {
			for errno := unix.EINTR; errno == unix.EINTR; {
				_, _, errno = unix.Syscall(unix.SYS_IO_DESTROY, p.context, 0, 0)
			}
		})
	}
	for {
		if n, errno := p.events(timeout); errno == want && (errno != 0 || n == 0) {
			return nil
		} else if errno != unix.EINTR {
			return fmt.Errorf("%s: got %d (%w)", until, n, errno)
		}
	}
}

// aioDisk returns a disk with the empty file f.
func aioDisk(t *testing.T) (*Disk, string) {
	t.Helper()
	d, dir := newDisk(t)
	if err := os.WriteFile(filepath.Join(dir, "f"), nil, 0o644); err != nil {
		t.Fatal(err)
	}
	if errs := script(t, d, dir, "aio f direct"); errs != "" {
		t.Skip("needs io_setup: with O_DIRECT and pidfd_getfd: " + errs)
	}
	return d, dir
}

func checkKept(t *testing.T, d *Disk, dir string, kept bool) {
	t.Helper()
	loss, err := d.Lose(t.Context())
	if got := contents(t, dir)["f"]; err != nil || len(loss.NotObserved) > 0 || got != map[bool]string{true: strings.Repeat("x", pageSize)}[kept] {
		t.Errorf("%+v (%v) left %d bytes; kept must be %v", loss, err, len(got), kept)
	}
}

func TestAIO_PowerLoss(t *testing.T) {
	for _, c := range []struct {
		how   string
		fault Fault
		err   string
		kept  bool
	}{
		{how: "write,read,wrap"},
		{how: "direct,vector,read"},
		{how: "fsync,write"},
		{how: "write,fsync", kept: true},
		{how: "ring,vector,fdsync", kept: true},
		{how: "o_dsync,write", kept: true},
		{how: "direct,rwf_dsync,nowait,eventfd,vector", kept: true},
		{how: "rwf_dsync,hasty,write", fault: Fault{SyncDelay: 50 * time.Millisecond}, kept: true},
		{how: "direct,o_dsync,hasty,write", fault: Fault{SyncDelay: Forever}},
		{how: "write,hasty,fsync", fault: Fault{SyncDelay: Forever}},
		{how: "write,fsync", fault: Fault{SyncLost: true}},
		{how: "write,fsync", fault: Fault{SyncError: true}, err: "event: input/output error"},
		{how: "direct,rwf_dsync,write", fault: Fault{WriteBackError: true}, err: "event: input/output error"},
		{how: "rwf_dsync,write", fault: Fault{WriteError: true}, err: "event: input/output error"},
		{how: "rwf_dsync,write", fault: Fault{Full: true}, err: "event: no space left on device"},
		{how: "timeout,signal,destroy"},
		{how: "poll,poll,write", err: "submit: invalid argument"},
	} {
		t.Run(c.how, func(t *testing.T) {
			t.Parallel()
			d, dir := aioDisk(t)
			d.Set(c.fault)
			if errs := script(t, d, dir, "aio f "+c.how); strings.TrimPrefix(errs, "aio f "+c.how+": ") != c.err {
				t.Errorf("got %q, want %q", errs, c.err)
			}
			checkKept(t, d, dir, c.kept)
		})
	}
}

func TestAIO_Failpoints(t *testing.T) {
	for _, point := range []Failpoint{
		{Call: "write", Then: Fail},
		{Call: "sync", Then: Fail},
		{Call: "write", Then: Stall},
		{Call: "sync", Then: Stall, After: true},
		{Call: "sync"},
		{Call: "sync", After: true},
		{Call: "write", After: true},
	} {
		t.Run(fmt.Sprint(point), func(t *testing.T) {
			t.Parallel()
			d, dir := aioDisk(t)
			point.File = "f"
			trap := Arm(point, d)
			p := start(t, d, dir, "aio f write,fsync")
			if <-trap.Done(); point.Then != Freeze {
				trap.Release()
				if errs := p.errors(t); (errs != "") != (point.Then == Fail) {
					t.Errorf("the errors are %q", errs)
				}
			}
			p.kill(t)
			checkKept(t, d, dir, point.Then == Stall || point.Call == "sync" && point.After)
		})
	}
}

func TestOnRefuse_NamesTheCall(t *testing.T) {
	d, dir := newDisk(t)
	names := make(chan string, 8)
	d.OnRefuse = func(call string) { names <- call }
	script(t, d, dir, "append f abc", "io_uring")
	if got := []string{<-names}; len(names) > 0 || !slices.Equal(got, []string{"io_uring_setup"}) {
		t.Errorf("%q and %d more were refused", got, len(names))
	}
}

//go:build linux && (amd64 || arm64)

package disk

import (
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"slices"
	"sync"
	"unsafe"

	"golang.org/x/sys/unix"
)

// The kernel does not report when an asynchronous request ends, and cannot be made to delay one. So this process carries out the requests
// of io_submit itself (aio_request.go), and puts their events into the ring that the kernel has mapped for the program (aio_ring.go).

// The commands of a request.
const (
	aioRead        = 0
	aioWrite       = 1
	aioSync        = 2
	aioDataSync    = 3
	aioPoll        = 5
	aioReadVector  = 7
	aioWriteVector = 8
)

// controlBlock is struct iocb.
type controlBlock struct {
	data     uint64
	_        uint32
	rwFlags  uint32
	command  uint16
	_        int16
	fd       uint32
	buffer   uint64
	length   uint64 // of a vector: the number of its parts
	offset   int64
	reserved uint64
	flags    uint32
	eventFD  uint32
}

// aioSignals is IOCB_FLAG_RESFD: the end of the request is added to an eventfd.
const aioSignals = 1

// aioProcess is a process in whose place this one carries out a call.
type aioProcess struct {
	id     int
	handle int // a pidfd
	memory *os.File
}

func openProcess(tid uint32) (*aioProcess, error) {
	p := &aioProcess{id: int(processOf(tid))}
	var err error
	if p.handle, err = unix.PidfdOpen(p.id, 0); err != nil {
		return nil, err
	}
	if p.memory, err = os.OpenFile(fmt.Sprintf("/proc/%d/mem", tid), os.O_RDWR, 0); err != nil {
		closeFD(p.handle)
		return nil, err
	}
	return p, nil
}

func (p *aioProcess) close() {
	closeFD(p.handle)
	_ = p.memory.Close() // writes to it are not buffered
}

// borrow returns a copy of one of the process's descriptors.
func (p *aioProcess) borrow(fd uint32) (int, error) {
	return unix.PidfdGetfd(p.handle, int(int32(fd)), 0)
}

// load copies a value, or a slice of values, from the memory of the process.
func (p *aioProcess) load(address uint64, to any) bool {
	raw := make([]byte, binary.Size(to))
	if _, err := p.memory.ReadAt(raw, int64(address)); err != nil {
		return false
	}
	_, err := binary.Decode(raw, binary.NativeEndian, to)
	return err == nil
}

// save is the opposite of load.
func (p *aioProcess) save(address uint64, from any) bool {
	raw, err := binary.Append(nil, binary.NativeEndian, from)
	if err == nil {
		_, err = p.memory.WriteAt(raw, int64(address))
	}
	return err == nil
}

// ioSetup lets the kernel make a context, unless a sandbox keeps this process from carrying out its requests.
func ioSetup(s *session, n *notification) answer {
	p, err := openProcess(n.tid)
	if err == nil {
		defer p.close()
		_, err = p.borrow(^uint32(0))
	}
	if !errors.Is(err, unix.EBADF) {
		return s.refuse("io_setup", unix.ENOSYS)
	}
	return proceed
}

// onContext returns the handler of a call whose first argument is a context. do may wait. The kernel answers calls with a wrong context.
func onContext(do func(*aioCall) answer) handler {
	return func(s *session, n *notification) answer {
		s.pending.Go(func() {
			p, err := openProcess(n.tid)
			if err != nil {
				s.send(n.id, answer{errno: unix.EAGAIN})
				return
			}
			defer p.close()
			c, a := &aioCall{session: s, notification: n, process: p, ring: s.rings.find(p, n.args[0])}, proceed
			defer c.requests.Wait()
			if c.ring != nil {
				a = do(c)
			}
			s.send(n.id, a)
		})
		return later
	}
}

// aioCall is a call on a context.
type aioCall struct {
	*notification
	session  *session
	process  *aioProcess
	ring     *ring
	requests sync.WaitGroup // those that go on after the call has returned
}

// ioSubmit starts requests until one is wrong. Like Linux, it reports that error only for the first.
func ioSubmit(c *aioCall) answer {
	header, _ := c.ring.header(c.process)
	if int64(c.args[1]) <= 0 {
		return proceed
	}
	addresses := make([]uint64, min(c.args[1], uint64(header.Slots)))
	if !c.process.load(c.args[2], addresses) {
		return answer{errno: unix.EFAULT}
	}
	var blocks []controlBlock
	for _, address := range addresses {
		var b controlBlock
		if _, err := c.process.memory.ReadAt(unsafe.Slice((*byte)(unsafe.Pointer(&b)), unsafe.Sizeof(b)), int64(address)); err != nil {
			break
		}
		blocks = append(blocks, b)
	}
	if len(blocks) == 0 {
		return answer{errno: unix.EFAULT}
	}
	// Only the kernel can poll for the program, and it cannot share a ring with this process.
	polls := slices.ContainsFunc(blocks, func(b controlBlock) bool { return b.command == aioPoll })
	switch kernel := c.ring.assign(polls); {
	case kernel && !slices.ContainsFunc(blocks, c.changesData):
		return proceed
	case kernel || polls:
		return c.session.refuse("io_submit with polls and files in one context", unix.EINVAL)
	}
	for i, b := range blocks {
		if errno := c.start(addresses[i], b); errno != 0 && i == 0 {
			return answer{errno: errno}
		} else if errno != 0 {
			return answer{value: int64(i)}
		}
	}
	return answer{value: int64(len(blocks))}
}

// about returns a call of the same thread whose first argument is a descriptor.
func (c *aioCall) about(fd uint32) *notification {
	n := *c.notification
	n.args[0] = uint64(fd)
	return &n
}

// changesData reports whether a request writes or syncs a file of the data directory.
func (c *aioCall) changesData(b controlBlock) bool {
	if b.command == aioPoll || b.command == aioRead || b.command == aioReadVector {
		return false
	}
	_, inside := c.session.file(c.about(b.fd), 0)
	return inside
}

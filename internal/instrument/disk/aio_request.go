//go:build linux && (amd64 || arm64)

package disk

import (
	"errors"
	"fmt"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

// aioRequest is a request of io_submit. As in Linux, io_submit waits for a write unless the file has O_DIRECT, and never for a sync.
type aioRequest struct {
	controlBlock
	call    *aioCall
	address uint64 // of the control block

	file, signal int // copies of the program's descriptors; signal is -1 without an eventfd
	openFlags    int
	parts        []memoryPart
	buffers      [][]byte // one for each part
}

// memoryPart is struct iovec.
type memoryPart struct{ Address, Length uint64 }

// start begins a request. If it returns an error, the request gets no event.
func (c *aioCall) start(address uint64, b controlBlock) unix.Errno {
	r := &aioRequest{controlBlock: b, call: c, address: address, file: -1, signal: -1}
	errno := r.prepare()
	if errno == 0 {
		errno = c.ring.reserve(c.process)
	}
	if errno != 0 {
		r.close()
		return errno
	}
	switch b.command {
	case aioRead, aioReadVector:
		r.read()
	case aioWrite, aioWriteVector:
		r.write()
	default:
		r.sync()
	}
	return 0
}

// prepare checks a request, and fetches its descriptors and its data.
func (r *aioRequest) prepare() unix.Errno {
	const mostParts = 1024
	p := r.call.process
	var err error
	if r.file, err = p.borrow(r.fd); err == nil && r.flags&aioSignals != 0 {
		r.signal, err = p.borrow(r.eventFD)
	}
	if err == nil {
		r.openFlags, err = unix.FcntlInt(uintptr(r.file), unix.F_GETFL, 0)
	}
	writes, access := r.command == aioWrite || r.command == aioWriteVector, r.openFlags&unix.O_ACCMODE
	switch {
	case err != nil:
		return unix.EBADF
	case r.reserved != 0 || r.offset < 0:
		return unix.EINVAL
	case r.command == aioSync || r.command == aioDataSync:
		if r.buffer != 0 || r.length != 0 || r.offset != 0 || r.rwFlags != 0 {
			return unix.EINVAL
		}
		return 0
	case r.command == aioRead || r.command == aioWrite:
		r.parts = []memoryPart{{r.buffer, r.length}}
	case r.command != aioReadVector && r.command != aioWriteVector || r.length > mostParts:
		return unix.EINVAL
	default:
		if r.parts = make([]memoryPart, r.length); !p.load(r.buffer, r.parts) {
			return unix.EFAULT
		}
	}
	if writes && access == unix.O_RDONLY || !writes && access == unix.O_WRONLY {
		return unix.EBADF
	}
	return r.allocate(writes)
}

// allocate makes buffers that are aligned like the program's, which matters for O_DIRECT. With fill, it copies their contents.
func (r *aioRequest) allocate(fill bool) unix.Errno {
	left := uint64(1<<31 - pageSize) // the most that Linux transfers at once
	for _, part := range r.parts {
		length := min(part.Length, left)
		if left -= length; length > 0 && !r.call.process.load(part.Address+length-1, new(byte)) {
			return unix.EFAULT
		}
		buffer := make([]byte, length+pageSize)
		buffer = buffer[(part.Address-uint64(uintptr(unsafe.Pointer(&buffer[0]))))%pageSize:][:length]
		if r.buffers = append(r.buffers, buffer); fill {
			if _, err := r.call.process.memory.ReadAt(buffer, int64(part.Address)); err != nil {
				return unix.EFAULT
			}
		}
	}
	return 0
}

func (r *aioRequest) close() {
	closeFD(r.file)
	closeFD(r.signal)
}

// end gives the program the event of the request. It returns false if the program has ended.
func (r *aioRequest) end(count int, err error) bool {
	defer r.close()
	e := event{Data: r.data, Request: r.address, Result: int64(count)}
	if errno, _ := errors.AsType[unix.Errno](err); errno != 0 {
		e.Result = -int64(errno)
	}
	return r.call.ring.post(r.call.process, e, r.signal)
}

// transfer reads or writes, without the flags that this process sees to. A request never has to wait in the sense of RWF_NOWAIT.
func (r *aioRequest) transfer(do func(int, [][]byte, int64, int) (int, error), without uint32) (int, error) {
	flags := int(r.rwFlags &^ (unix.RWF_NOWAIT | unix.RWF_HIPRI | without))
	n, err := do(r.file, r.buffers, r.offset, flags)
	if errors.Is(err, unix.ESPIPE) {
		n, err = do(r.file, r.buffers, -1, flags)
	}
	return max(0, n), err
}

func (r *aioRequest) read() {
	n, err := r.transfer(unix.Preadv2, 0)
	for i, left := 0, n; left > 0; i++ {
		filled := r.buffers[i][:min(left, len(r.buffers[i]))]
		if _, memoryErr := r.call.process.memory.WriteAt(filled, int64(r.parts[i].Address)); memoryErr != nil {
			err = unix.EFAULT
		}
		left -= len(filled)
	}
	r.end(n, err)
}

func (r *aioRequest) write() {
	s, d, n := r.call.session, r.call.session.disk, r.call.about(r.fd)
	o, inside := s.written(n, 0)
	if !inside {
		r.end(r.transfer(unix.Pwritev2, 0))
		return
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	op := s.operation(n, kindWrite, o.path, o.id())
	if !r.admit(op) {
		r.end(0, unix.EIO)
		return
	}
	if d.fault.WriteError {
		d.countHarm()
		r.end(0, unix.EIO)
		return
	}
	flags := r.openFlags | openFlagsOf(uint64(r.rwFlags))
	if r.rwFlags&unix.RWF_NOAPPEND != 0 {
		flags &^= unix.O_APPEND
	}
	written, err := r.change(&o, flags&unix.O_APPEND != 0)
	op.after()
	var fl *flush
	if written.length() > 0 && flags&unix.O_DSYNC != 0 {
		fl = r.cover(o.id(), written, flags&unix.O_SYNC != unix.O_SYNC)
	}
	finish := func() { r.finish(op, fl, int(written.length()), err) }
	if flags&unix.O_DIRECT == 0 || fl == nil && op.trap == nil {
		finish()
	} else {
		r.background(finish)
	}
}

// change writes to the real file, and records how to undo that. It returns what it has written.
func (r *aioRequest) change(o *openFile, appends bool) (span, error) {
	d := r.call.session.disk
	o.link = r.link()
	f, ok := d.trackOrReport(o)
	if !ok {
		n, err := r.transfer(unix.Pwritev2, 0)
		return spanOf(r.offset, uint64(n)), err
	}
	defer d.release(f)
	size := f.length()
	wanted := span{r.offset, r.offset}
	if appends {
		wanted = span{size, size}
	}
	for _, buffer := range r.buffers {
		wanted = spanOf(wanted.start, uint64(wanted.length())+uint64(len(buffer)))
	}
	if fits := d.roomForWrite(f, wanted, r.openFlags); fits != wanted {
		if wanted = fits; fits.length() == 0 {
			return span{}, unix.ENOSPC
		}
		r.buffers = firstBytes(r.buffers, fits.length())
	}
	defer d.meter(f, wanted)()
	c, before, saved := d.begin(f, wanted, false)
	n, err := r.transfer(unix.Pwritev2, unix.RWF_DSYNC|unix.RWF_SYNC)
	if c.span = spanOf(wanted.start, uint64(n)); n > 0 {
		if d.recordWrite(c, before, size); !saved {
			d.awaitAll()
			d.writeBack(c.number)
		}
	}
	return c.span, err
}

func (r *aioRequest) link() string { return fmt.Sprintf("/proc/self/fd/%d", r.file) }

func (r *aioRequest) sync() {
	s, d, n := r.call.session, r.call.session.disk, r.call.about(r.fd)
	o, ok := s.descriptor(n, 0)
	if !ok || !s.inside(&o) {
		if ok {
			s.syncOutside(n, &o)
		}
		r.call.requests.Go(func() { r.end(0, unix.Fsync(r.file)) })
		return
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	op := s.operation(n, kindSync, o.path, o.id())
	var err error
	if !r.admit(op) {
		err = unix.EIO
	}
	fl := r.cover(o.id(), whole, r.command == aioDataSync && isRegular(&o.Stat_t))
	r.background(func() { r.finish(op, fl, 0, err) })
}

// background lets io_submit return while the request goes on. do runs with Disk.mu held.
func (r *aioRequest) background(do func()) {
	r.call.requests.Go(func() {
		r.call.session.disk.mu.Lock()
		defer r.call.session.disk.mu.Unlock()
		do()
	})
}

// admit passes the failpoints. It returns false if the request must fail, or if the program was killed.
func (r *aioRequest) admit(op *operation) bool {
	op.before()
	if t := op.reach(); t != nil {
		if close(t.done); t.point.Then == Fail {
			return false
		}
		r.await(t)
		op.before()
	}
	return r.call.session.waits(r.call.notification)
}

// await returns when a stall is over, or the program has ended. It releases Disk.mu while it waits.
func (r *aioRequest) await(t *Trap) {
	s := r.call.session
	s.disk.mu.Unlock()
	defer s.disk.mu.Lock()
	var released <-chan struct{}
	if t.point.Then == Stall {
		released = t.released.Done()
	}
	select {
	case <-released:
	case <-s.gone:
	}
}

// cover begins the sync of a request.
func (r *aioRequest) cover(id identity, s span, dataOnly bool) *flush {
	d, fl := r.call.session.disk, &flush{}
	d.cover(fl, id, s, dataOnly)
	if oldest := d.oldest(); oldest != nil {
		d.hold.consider(fl.includes(oldest))
	}
	return fl
}

// finish carries out the sync of a request, unless fl is nil, and ends the request. The sync counts only if the program lives to see that.
func (r *aioRequest) finish(op *operation, fl *flush, count int, err error) {
	s, d := r.call.session, r.call.session.disk
	lost := false
	if fl == nil {
		fl = &flush{}
	} else {
		s.delay()
		fails := d.fault.SyncError || d.fault.WriteBackError && fl.dirty()
		if lost = d.fault.SyncLost; fails || lost {
			d.countHarm()
		}
		if fails {
			err = unix.EIO
		} else if err == nil {
			d.mu.Unlock()
			err = unix.Fdatasync(r.file) // so that it takes as long as usual
			d.mu.Lock()
			s.wait(func() time.Duration { return 0 })
		}
	}
	defer d.close(fl)
	t := op.trap
	trapped := op.spring(t)
	switch seen := trapped || r.end(count, err); {
	case seen && err != nil:
		fl.fail()
	case seen && !lost:
		d.store(fl)
	}
	if trapped {
		close(t.done)
		r.await(t)
		r.end(count, err)
	}
}

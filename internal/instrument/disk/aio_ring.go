//go:build linux && (amd64 || arm64)

package disk

import (
	"encoding/binary"
	"sync"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

// ringHeader is struct aio_ring, which the events follow. A context is its address. A program may take events without a call.
type ringHeader struct {
	_                 uint32
	Slots, Head, Tail uint32
	Magic             uint32
	_                 [3]uint32
}

const ringMagic = 0xa10a10a1

// events returns how many events the program has not taken yet.
func (h ringHeader) events() int { return int((h.Tail + h.Slots - h.Head%h.Slots) % h.Slots) }

// event is struct io_event.
type event struct {
	Data, Request uint64
	Result, _     int64
}

// rings are the contexts of a session's processes.
type rings struct {
	mu  sync.Mutex
	all map[ringName]*ring
}

type ringName struct {
	process int
	address uint64
}

// find returns a context, or nil if the process has none at this address.
func (rs *rings) find(p *aioProcess, address uint64) *ring {
	r := &ring{ringName: ringName{p.id, address}, changed: make(chan struct{})}
	if _, ok := r.header(p); !ok {
		return nil
	}
	rs.mu.Lock()
	defer rs.mu.Unlock()
	if known := rs.all[r.ringName]; known != nil {
		return known
	}
	if rs.all == nil {
		rs.all = map[ringName]*ring{}
	}
	rs.all[r.ringName] = r
	return r
}

// ring is a context of io_setup.
type ring struct {
	ringName

	mu        sync.Mutex    // guards all below, and the ring's memory
	changed   chan struct{} // closed and replaced with each change
	inFlight  int
	assigned  bool // it has had a request
	kernel    bool // the kernel carries out its requests
	destroyed bool
}

func (r *ring) header(p *aioProcess) (h ringHeader, ok bool) {
	return h, p.load(r.address, &h) && h.Magic == ringMagic && h.Slots > 0
}

func (r *ring) slot(i uint32) uint64 {
	return r.address + uint64(unsafe.Sizeof(ringHeader{})) + uint64(i)*uint64(unsafe.Sizeof(event{}))
}

func (r *ring) wake() {
	close(r.changed)
	r.changed = make(chan struct{})
}

// assign reports whether the kernel carries out the requests. The first call decides that.
func (r *ring) assign(toKernel bool) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.assigned {
		r.assigned, r.kernel = true, toKernel
		r.wake()
	}
	return r.kernel
}

// reserve keeps a slot for the event of a request. post must follow if it returns 0.
func (r *ring) reserve(p *aioProcess) unix.Errno {
	r.mu.Lock()
	defer r.mu.Unlock()
	switch h, ok := r.header(p); {
	case !ok || r.destroyed:
		return unix.EINVAL
	case r.inFlight+h.events()+1 >= int(h.Slots):
		return unix.EAGAIN
	}
	r.inFlight++
	return 0
}

// post shows the program the end of a request, also on an eventfd unless that is negative. It returns false if the program has ended.
func (r *ring) post(p *aioProcess, e event, eventFD int) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	defer r.wake()
	r.inFlight--
	h, ok := r.header(p)
	alive := ok && p.save(r.slot(h.Tail%h.Slots), e) && p.save(r.address+uint64(unsafe.Offsetof(h.Tail)), (h.Tail+1)%h.Slots)
	if alive && eventFD >= 0 {
		_, _ = unix.Write(eventFD, binary.NativeEndian.AppendUint64(nil, 1)) // fails only if it is no eventfd
	}
	return alive
}

// take answers io_getevents if the ring has enough events. Otherwise it returns a channel that says when to ask again.
func (r *ring) take(c *aioCall, least int64) (answer, <-chan struct{}) {
	r.mu.Lock()
	defer r.mu.Unlock()
	p := c.process
	h, ok := r.header(p)
	switch {
	case r.kernel:
		return proceed, nil
	case !ok || r.destroyed:
		return answer{errno: unix.EINVAL}, nil
	case int64(h.events()) < least:
		return answer{}, r.changed
	}
	events := make([]event, min(uint64(h.events()), c.args[2]))
	for i := range events {
		ok = ok && p.load(r.slot((h.Head+uint32(i))%h.Slots), &events[i])
	}
	head := (h.Head + uint32(len(events))) % h.Slots
	if len(events) > 0 && !(ok && p.save(c.args[3], events) && p.save(r.address+uint64(unsafe.Offsetof(h.Head)), head)) {
		return answer{errno: unix.EFAULT}, nil
	}
	return answer{value: int64(len(events))}, nil
}

// ioGetEvents handles io_getevents and io_pgetevents, because the kernel would not wake a thread for the events of post.
func ioGetEvents(c *aioCall) answer {
	const signalInterval = 20 * time.Millisecond
	least, limit := int64(c.args[1]), Forever
	if c.args[4] != 0 {
		var t unix.Timespec
		if !c.process.load(c.args[4], &t) {
			return answer{errno: unix.EFAULT}
		}
		if t.Sec < int64(Forever/time.Second) {
			limit = time.Duration(t.Nano())
		}
	}
	if least < 0 || least > int64(c.args[2]) {
		return answer{errno: unix.EINVAL}
	}
	left, look := c.session.disk.countDown(limit), time.NewTicker(signalInterval)
	defer look.Stop()
	for signalled, interrupted := false, false; ; {
		a, changed := c.ring.take(c, least)
		if interrupted && a == (answer{}) {
			return answer{errno: unix.EINTR}
		} else if changed == nil {
			if a.run && 0 < limit && limit < Forever && (c.session.disk.rate() != 1 || c.session.disk.owner().skips) {
				c.session.disk.differ("the time limit of io_getevents for polls keeps real time")
			}
			return a
		}
		wait := eventWait{changed, c.session.disk.skippedNow().Add(left()), make(chan struct{})}
		c.session.noteOpen(c.notification, wait)
		select {
		case <-changed:
		case <-wait.wake:
		case <-time.After(left()):
		case <-look.C:
			unblocked, harmless := c.signals()
			if unblocked { // only the kernel can deliver it under the call's mask
				return proceed
			}
			// A thread that waits for an answer changes from S to D when it gets a signal. A lock can cause that too, but only for a moment.
			state, _ := threadState(c.tid)
			if interrupted, signalled = signalled && state == 'D' && !harmless, state == 'D'; interrupted || !c.session.waits(c.notification) {
				least = 0
			}
		}
		if left() <= 0 {
			least = 0
		}
	}
}

// signals reports whether a signal is pending that only the mask of io_pgetevents lets in, and whether the signals that have woken the
// thread would all leave the kernel's call alone.
func (c *aioCall) signals() (unblocked, harmless bool) {
	const ignoredByDefault = 1<<(unix.SIGCHLD-1) | 1<<(unix.SIGCONT-1) | 1<<(unix.SIGURG-1) | 1<<(unix.SIGWINCH-1)
	var address, mask uint64
	masked := c.nr == unix.SYS_IO_PGETEVENTS && c.process.load(c.args[5], &address) && c.process.load(address, &mask)
	if state, _ := threadState(c.tid); !masked && state != 'D' {
		return false, false
	}
	status := tableOf(c.tid, "status")
	pending, blocked := status.number("SigPnd", 16)|status.number("ShdPnd", 16), status.number("SigBlk", 16)
	if !masked {
		mask = blocked
	}
	acting := pending &^ mask &^ status.number("SigIgn", 16) &^ (ignoredByDefault &^ status.number("SigCgt", 16))
	return acting&blocked != 0, acting == 0 && pending&^blocked != 0
}

// ioDestroy waits for the requests of a context, and lets the kernel remove it.
func ioDestroy(c *aioCall) answer {
	r, rs := c.ring, &c.session.rings
	r.mu.Lock()
	defer r.mu.Unlock()
	r.destroyed = true
	for r.wake(); r.inFlight > 0; r.mu.Lock() {
		changed := r.changed
		r.mu.Unlock()
		<-changed
	}
	rs.mu.Lock()
	defer rs.mu.Unlock()
	delete(rs.all, r.ringName)
	return proceed
}

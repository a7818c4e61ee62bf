//go:build linux && amd64

package clock

import (
	"os"
	"sync/atomic"

	"golang.org/x/sys/unix"
)

const pageSize = 4096

// page is the file that the tracer and all processes of a node map. Only the tracer changes the settings.
type page struct {
	// skipped is added to every time of the kernel before a setting applies. The harness moves it: see [skip.Clock].
	skipped atomic.Int64
	// version is a sequence lock: it is odd during a change. Readers and the writer ask the kernel for the time inside the lock, so no
	// reader applies an old rate to a time after the change, which could make the next reading go back.
	version atomic.Int64
	clocks  [clockIDs]entry // by source
}

// entry is a [setting] in shared memory.
type entry struct {
	since, offset, drift atomic.Int64
	read                 atomic.Int64 // the version at which a process has last read this clock
}

func (e *entry) load() setting { return setting{e.since.Load(), e.offset.Load(), e.drift.Load()} }

// setting returns how a source follows the kernel until the next skip.
func (p *page) setting(source id) setting { return p.clocks[source].load().after(p.skipped.Load()) }

// newPage creates the file with the true time. The mapping lasts as long as the process.
func newPage(path string) (*page, error) {
	file, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	_, err = file.Write(make([]byte, pageSize))
	if err == nil && os.Geteuid() == 0 { // a node may become any user
		err = file.Chmod(0o666)
	}
	if err != nil {
		return nil, err
	}
	memory, err := unix.MmapPtr(int(file.Fd()), 0, nil, pageSize, unix.PROT_READ|unix.PROT_WRITE, unix.MAP_SHARED)
	if err != nil {
		return nil, &os.PathError{Op: "map", Path: path, Err: err}
	}
	p := (*page)(memory)
	p.change(func(_ id, s *setting) { s.since -= longestTick }) // this is no tick, because files keep their stamps
	return p, nil
}

// kernelNow reads a source in the time namespace of the caller.
func kernelNow(source id) int64 {
	var now unix.Timespec
	_ = unix.ClockGettime(int32(source), &now) // every Linux has these clocks
	return now.Nano()
}

// change edits the setting of each source. If edit changes only the drift, the clock goes on from where it is.
func (p *page) change(edit func(source id, s *setting)) {
	p.version.Add(1)
	defer p.version.Add(1)
	for c := range clockIDs {
		if c.source() != c {
			continue
		}
		e, now := &p.clocks[c], kernelNow(c)
		s := p.setting(c)
		s.since, s.offset = now, s.nodeTime(now)-now
		edit(c, &s)
		s = s.after(-p.skipped.Load())
		e.since.Store(s.since)
		e.offset.Store(s.offset)
		e.drift.Store(s.drift)
	}
}

// wasRead reports which clocks a process has read with the present settings, since the last call.
func (p *page) wasRead() (r Reads) {
	for c := range clockIDs {
		if p.clocks[c].read.Swap(0) == p.version.Load() {
			r.Any, r.Wall = true, r.Wall || c.isWall()
		}
	}
	return r
}

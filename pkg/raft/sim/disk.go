package sim

import (
	"errors"
	"io"
	"maps"
	"math/rand/v2"
	"path"
	"slices"
	"time"

	"whitewater/pkg/raft/storage/vfs"
)

// disk is a node's disk: its files, its latency and its faults.
type disk struct {
	s    *server
	fs   *vfs.Mem
	rand *rand.Rand

	crash   FaultKind // Kill or Power. Each disk change decrements crashIn; the crash happens at 0
	crashIn int
	dead    bool // the crash has happened: every change fails

	failSync bool          // the next sync of a file fails
	failed   bool          // a sync has failed
	again    time.Duration // delay before the restart after a failed sync

	stalledTo  time.Duration
	bitFlipped bool // flipBit has damaged the log

	fills int   // FillDisk faults that have not ended
	free  int64 // free bytes that the disk reports while fills > 0
}

// fillableFS is a disk's file system with the free space that FillDisk sets.
type fillableFS struct {
	*vfs.Mem
	disk *disk
}

// Free implements vfs.FS.
func (f fillableFS) Free(dir string) (int64, error) {
	if f.disk.fills > 0 {
		return f.disk.free, nil
	}
	return f.Mem.Free(dir)
}

// dataDir is a node's data directory, on a disk of its own.
const dataDir = "/data"

// The errors of injected faults.
var (
	errDead = errors.New("the process is dead")
	errSync = errors.New("input/output error")
)

func newDisk(s *server) *disk {
	d := &disk{s: s, rand: stream(s.r.plan.Seed, "disk", uint64(s.index))}
	d.use(vfs.NewMem())
	return d
}

func (d *disk) use(fs *vfs.Mem) {
	d.fs = fs
	d.fs.Fault = d.change
}

// change is called before each change of the disk, and says whether it fails.
func (d *disk) change(step vfs.Step) (keep int, err error) {
	if d.crashIn > 0 && !d.dead {
		d.crashIn--
		if d.crashIn == 0 && d.crash == Kill && step.Op == vfs.OpSync {
			d.crashIn++ // the kernel finishes a sync although its caller is dead
		}
		if d.crashIn == 0 {
			d.dead = true
			if len(step.Data) > 0 {
				keep = d.rand.IntN(len(step.Data) + 1)
			}
			return keep, errDead
		}
	}
	if d.dead {
		return 0, errDead
	}
	if d.failSync && step.Op == vfs.OpSync {
		d.failSync, d.failed = false, true
		d.s.r.counts["syncs failed"]++
		return 0, errSync
	}
	return 0, nil
}

// faulted reports whether an injected fault has happened, so that a storage error is expected.
func (d *disk) faulted() bool { return d.dead || d.failed }

// stopped resets the faults that end with the process.
func (d *disk) stopped() { d.crashIn, d.dead, d.failSync, d.failed = 0, false, false, false }

// lose removes the data that does not survive a Kill or Power fault.
func (d *disk) lose(how FaultKind) {
	loss := vfs.KeepAll
	if how == Power {
		loss = one(d.rand, vfs.LoseAll, vfs.LoseSectors, vfs.LoseNames)
	}
	d.use(d.fs.Crash(loss, d.rand))
	d.stopped()
}

// replace replaces the disk by an empty one.
func (d *disk) replace() {
	d.use(vfs.NewMem())
	d.bitFlipped = false
}

// flipBit flips one bit in one segment of the log.
func (d *disk) flipBit(r *rand.Rand) {
	files := d.fs.Contents(dataDir + "/log")
	names := slices.DeleteFunc(slices.Sorted(maps.Keys(files)), func(name string) bool { return path.Ext(name) != ".log" || len(files[name]) == 0 })
	if len(names) == 0 {
		return
	}
	name := one(r, names...)
	data := []byte(files[name])
	data[r.IntN(len(data))] ^= 1 << r.IntN(8)
	d.fs.Put(name, data)
	d.bitFlipped = true
}

// random returns the source of the data directory's id.
func (d *disk) random() io.Reader { return randomBytes{d.rand} }

type randomBytes struct{ *rand.Rand }

func (r randomBytes) Read(p []byte) (int, error) {
	for i := range p {
		p[i] = byte(r.Uint32())
	}
	return len(p), nil
}

// latency draws how long a write takes.
func (d *disk) latency() time.Duration {
	set := d.s.r.plan.Disk
	took := upTo(d.rand, set.Latency)
	if d.rand.Float64() < set.Stall && !d.s.r.network.core[d.s.id] {
		took = upTo(d.rand, time.Second)
	}
	return max(took, d.stalledTo-d.s.r.now)
}

// storageFailed ends the process, as in a real node. An error that no fault explains is a bug of storage.
func (s *server) storageFailed(err error) {
	d := s.disk
	switch {
	case d.dead:
		s.crashNow(d.crash)
	case d.failed:
		again := d.again
		s.stop("its disk failed")
		s.r.after(again, s.start)
	default:
		s.r.broken(StorageRecovers, "%s: %v", s.id, err)
	}
}

// crashNow ends the process, or cuts its power.
func (s *server) crashNow(how FaultKind) {
	s.stop(string(how))
	s.disk.lose(how)
}

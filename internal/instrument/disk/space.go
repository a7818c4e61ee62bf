//go:build linux && (amd64 || arm64)

package disk

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"whitewater/internal/instrument/procmaps"

	"golang.org/x/sys/unix"
)

// space is the free space of a disk with Fault.Full. As on ext4 and XFS, a file takes it in blocks of one page.
type space struct {
	// free is negative while the last block is only partly there, because Fault.Space is no multiple of a page.
	free      int64
	last      span // that block
	lastOwner identity

	removed []removedFile
}

// removedFile is a file without a name. It keeps its blocks for as long as it is open.
type removedFile struct {
	id      identity
	bytes   int64
	remover uint32 // a process
}

// room returns the first part of a span of a file for which the disk has space. If that is not all of it, the fault has hit.
func (d *Disk) room(f *file, s span) span {
	if d.space == nil || s.length() == 0 {
		return s
	}
	free, gaps := d.freeSpace(), d.blocks(f, s).gaps(s)
	if last := d.space.last; free < 0 && d.space.lastOwner == f.id && last.within(s).length() > 0 {
		free, gaps = free+pageSize, blocksOf(append(gaps, last), s)
	}
	for _, gap := range gaps {
		if gap.length() <= free {
			free -= gap.length()
			continue
		}
		fits := s.within(span{0, gap.start + max(0, free)})
		if fits.length() > 0 && free > 0 {
			d.space.last, d.space.lastOwner = span{fits.end - 1, fits.end}.pages(), f.id
		}
		if fits != s {
			d.countHarm()
		}
		return spanOf(s.start, uint64(fits.length()))
	}
	return s
}

// roomForWrite is like room, for a descriptor with these flags. With O_DIRECT, a short write is a multiple of a page.
func (d *Disk) roomForWrite(f *file, s span, flags int) span {
	fits := d.room(f, s)
	if fits != s && flags&unix.O_DIRECT != 0 {
		fits.end = fits.start + fits.length()&^(pageSize-1)
	}
	return fits
}

// freeSpace returns the free bytes after all calls that have begun.
func (d *Disk) freeSpace() int64 {
	d.awaitAll()
	sp := d.space
	sp.removed = slices.DeleteFunc(sp.removed, func(r removedFile) bool {
		users := []uint32{r.remover}
		for _, s := range d.sessions {
			if n := s.latest.Load(); n != nil {
				users = append(users, n.tid)
			}
		}
		if slices.ContainsFunc(users, r.usedBy) {
			return false
		}
		sp.free += r.bytes
		return true
	})
	return sp.free
}

// usedBy reports whether a process has the file open or mapped.
func (r removedFile) usedBy(process uint32) bool {
	const mark = " (deleted)" // without it, a new file has got the same identity
	links, _ := filepath.Glob(fmt.Sprintf("/proc/%d/fd/*", process))
	for _, link := range links {
		if path, _ := os.Readlink(link); strings.HasSuffix(path, mark) {
			if info, err := os.Stat(link); err == nil && identityOf(info) == r.id {
				return true
			}
		}
	}
	mapped, _ := procmaps.Read(int(process)) // empty if the process has ended
	return slices.ContainsFunc(mapped, func(m procmaps.Mapping) bool { return m.Deleted && m.Inode == r.id.ino })
}

// meter returns a function to call after a change of a span of a file. It books the blocks that the change has taken or freed.
func (d *Disk) meter(f *file, s span) (book func()) {
	sp := d.space
	if sp == nil {
		return func() {}
	}
	before := d.blocks(f, s).bytes()
	return func() {
		taken := d.blocks(f, s).bytes() - before
		sp.free -= taken
		if i := slices.IndexFunc(sp.removed, func(r removedFile) bool { return r.id == f.id }); i >= 0 {
			sp.removed[i].bytes += taken
		}
	}
}

// meterName is like meter for a change of a name, and book is called only if that has succeeded. A directory takes one block. ok is false
// if there is no space for it.
func (d *Disk) meterName(n *notification, nc nameChange) (book func(), ok bool) {
	sp := d.space
	var st unix.Stat_t
	switch {
	case sp == nil || nc.exchange:
	case n.nr == unix.SYS_MKDIRAT || n.nr == sysMkdir:
		if d.freeSpace() < pageSize {
			d.countHarm()
			return nil, false
		}
		return func() { sp.free -= pageSize }, true
	case unix.Lstat(nc.path, &st) != nil:
	case isDirectory(&st):
		return func() { sp.free += pageSize }, true
	case isRegular(&st) && st.Nlink == 1:
		if f, err := d.track(&openFile{link: nc.path, path: nc.path, Stat_t: st}); err == nil {
			defer d.release(f)
			r := removedFile{id: f.id, bytes: d.blocks(f, whole).bytes(), remover: processOf(n.tid)}
			return func() { sp.removed = append(sp.removed, r) }, true
		}
	}
	return func() {}, true
}

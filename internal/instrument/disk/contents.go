//go:build linux && (amd64 || arm64)

package disk

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"math"
	"os"
	"slices"

	"golang.org/x/sys/unix"
)

const (
	pageSize   = 4096 // the unit in which Linux writes a file to disk
	sectorSize = 512  // the unit that a disk writes whole or not at all
	toEnd      = math.MaxInt64
)

// span is the bytes of a file from start to just before end.
type span struct{ start, end int64 }

var whole = span{0, toEnd}

// spanOf returns the span for an offset and a length that a program has given, which may be absurd.
func spanOf(offset int64, length uint64) span {
	offset = max(0, offset)
	return span{offset, offset + int64(min(length, uint64(toEnd-offset)))}
}

func (s span) within(o span) span { return span{max(s.start, o.start), min(s.end, o.end)} }
func (s span) length() int64      { return max(0, s.end-s.start) }

// pages returns the span of the pages that s touches.
func (s span) pages() span {
	if s.length() == 0 {
		return span{}
	}
	return span{s.start &^ (pageSize - 1), (min(s.end, toEnd-pageSize) + pageSize - 1) &^ (pageSize - 1)}
}

// inSpan returns the keys of a map of pages that lie in a span, in order.
func inSpan[T any](pages map[int64]T, s span) (starts []int64) {
	if s = s.pages(); s.length()/pageSize > int64(len(pages)) {
		return slices.DeleteFunc(slices.Sorted(maps.Keys(pages)), func(at int64) bool { return at < s.start || at >= s.end })
	}
	for at := s.start; at < s.end; at += pageSize {
		if _, ok := pages[at]; ok {
			starts = append(starts, at)
		}
	}
	return starts
}

// file is a file that may differ from what the disk holds. The real file always has the newest contents.
type file struct {
	id      identity
	path    string   // when it was last used
	reader  *os.File // also keeps a new file from getting the same identity
	size    int64    // on the disk
	resized int64    // number of the last change in the journal that set size
	pages   map[int64]*page
	users   int     // changes and syncs that refer to it
	writers []*Disk // whose programs have changed or mapped it

	allocated int64 // number of the last write that needs new blocks or a new size; 0: all such writes are synced
	shadow    image // only for a mapped file: its contents at the last comparison
}

// page is a page that differs from what the disk holds. The map's key is its offset.
type page struct {
	edits  []edit // oldest first
	failed bool   // its sync failed. Linux takes it for clean, and writes it only if it is changed again
}

// edit says how to undo one change of a page.
type edit struct {
	span
	number  int64
	old     []byte // nil: zeros
	written bool   // by a write, and not by a truncation or the like
}

// cost is about the memory that an edit takes.
func (e edit) cost() int64 { return 64 + int64(len(e.old)) }

// image is a copy of pages by their offsets. It leaves out pages of zeros.
type image map[int64][]byte

var (
	zeroPage    [pageSize]byte
	errTooLarge = errors.New("it is too large")
)

// track returns the record of a file. The caller must release it.
func (u *unsynced) track(o *openFile) (*file, error) {
	f := u.files[o.id()]
	if f == nil {
		reader, err := openPages(o.link)
		if err != nil {
			return nil, err
		}
		f = &file{id: o.id(), reader: reader, pages: map[int64]*page{}}
		if now, err := reader.Stat(); err != nil || identityOf(now) != f.id {
			return nil, errors.Join(cmp.Or(err, os.ErrNotExist), reader.Close()) // another thread has closed the descriptor
		}
		f.size, u.files[f.id] = f.length(), f
	}
	f.path = o.path
	f.users++
	return f, nil
}

// release forgets a file if the disk holds all of it.
func (u *unsynced) release(f *file) {
	if f.users--; f.users == 0 && len(f.pages) == 0 && f.shadow == nil && u.files[f.id] == f {
		delete(u.files, f.id)
		_ = f.reader.Close() // only read
	}
}

func (f *file) stat() (st unix.Stat_t) {
	_ = unix.Fstat(int(f.reader.Fd()), &st) // cannot fail for an open file
	return st
}

// length returns the size that the program sees.
func (f *file) length() int64 { return f.stat().Size }

// link returns a path that opens the file, even if it has no name.
func (f *file) link() string { return fmt.Sprintf("/proc/self/fd/%d", f.reader.Fd()) }

// copyPages returns the pages of a span, unless they take more than limit bytes. It skips the holes of large spans.
func (f *file) copyPages(s span, limit int64) (image, error) {
	const chunk = 16 * pageSize
	s = s.pages().within(span{0, f.length()}).pages()
	copied, buffer := image{}, make([]byte, min(chunk, s.length()))
	for at := s.start; at < s.end; at += chunk {
		if s.length() > chunk {
			next, err := f.reader.Seek(at, unix.SEEK_DATA)
			if errors.Is(err, unix.ENXIO) {
				break
			}
			at = max(at, next&^(pageSize-1))
		}
		part := buffer[:span{at, at + chunk}.within(s).length()]
		n, err := f.reader.ReadAt(part, at)
		if err != nil && !errors.Is(err, io.EOF) {
			return nil, err
		}
		clear(part[n:])
		for i := 0; i < len(part); i += pageSize {
			if p := part[i : i+pageSize]; !bytes.Equal(p, zeroPage[:]) {
				copied[at+int64(i)] = bytes.Clone(p)
			}
		}
		if int64(len(copied))*pageSize > limit {
			return nil, errTooLarge
		}
	}
	return copied, nil
}

// addEdit records that a change has replaced bytes within one page. before is that page's former contents.
func (u *unsynced) addEdit(c *change, s span, before []byte) {
	at := s.pages().start
	e := edit{span: s, number: c.number, written: !c.journaled}
	if before != nil && !bytes.Equal(before[s.start-at:s.end-at], zeroPage[:s.length()]) {
		e.old = bytes.Clone(before[s.start-at : s.end-at])
	}
	p := c.file.pages[at]
	if p == nil {
		p = &page{}
		c.file.pages[at] = p
	}
	p.edits, p.failed = append(p.edits, e), false
	u.memory += e.cost()
}

// addDifferences records as edits how the pages of a span differ between two images.
func (u *unsynced) addDifferences(c *change, s span, before, after image) {
	starts := slices.Concat(inSpan(before, s), inSpan(after, s))
	slices.Sort(starts)
	for _, at := range slices.Compact(starts) {
		if differs := difference(before[at], after[at]); differs.length() > 0 {
			u.addEdit(c, span{at + differs.start, at + differs.end}, before[at])
		}
	}
}

// difference returns the smallest span outside which two pages are equal. nil is a page of zeros.
func difference(a, b []byte) span {
	if a == nil {
		a = zeroPage[:]
	}
	if b == nil {
		b = zeroPage[:]
	}
	if bytes.Equal(a, b) {
		return span{}
	}
	s := span{0, pageSize}
	for a[s.start] == b[s.start] {
		s.start++
	}
	for a[s.end-1] == b[s.end-1] {
		s.end--
	}
	return s
}

// storePages puts the pages of a span on the disk, as they were after the change with this number.
func (u *unsynced) storePages(f *file, s span, number int64) {
	for _, at := range inSpan(f.pages, s) {
		if !f.pages[at].failed {
			u.storePage(f, at, number)
		}
	}
}

func (u *unsynced) storePage(f *file, at, number int64) {
	p := f.pages[at]
	for len(p.edits) > 0 && p.edits[0].number <= number {
		u.memory -= p.edits[0].cost()
		p.edits[0], p.edits = edit{}, p.edits[1:]
	}
	if len(p.edits) == 0 {
		delete(f.pages, at)
	}
}

// grow lets the file on the disk reach to end, as it did after the change with this number.
func (f *file) grow(end, number int64) {
	if number >= f.resized {
		f.size = max(f.size, end)
	}
}

// restore gives the real file the contents that the disk holds.
func (f *file) restore() (err error) {
	if mode := f.stat().Mode & 0o7777; mode&0o200 == 0 {
		if err := unix.Chmod(f.link(), mode|0o200); err != nil {
			return err
		}
		defer func() { err = errors.Join(err, unix.Chmod(f.link(), mode)) }()
	}
	to, err := os.OpenFile(f.link(), os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, to.Close()) }()
	for _, at := range inSpan(f.pages, span{0, f.size}) {
		for _, e := range slices.Backward(f.pages[at].edits) {
			if e.old == nil {
				e.old = zeroPage[:e.length()]
			}
			if _, err := to.WriteAt(e.old, e.start); err != nil {
				return err
			}
		}
	}
	return to.Truncate(f.size)
}

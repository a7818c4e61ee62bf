//go:build linux && (amd64 || arm64)

package disk

import (
	"cmp"
	"slices"
	"unsafe"

	"golang.org/x/sys/unix"
)

// blocks are the pages of a file that take space on the disk. The spans are in order, and do not touch.
type blocks []span

func (b blocks) bytes() (total int64) {
	for _, s := range b {
		total += s.length()
	}
	return total
}

// gaps returns the pages of a span that are not in b.
func (b blocks) gaps(s span) (gaps []span) {
	s = s.pages()
	for _, have := range b {
		gaps = append(gaps, span{s.start, min(s.end, have.start)})
		s.start = max(s.start, have.end)
	}
	return slices.DeleteFunc(append(gaps, s), func(gap span) bool { return gap.length() == 0 })
}

// blocksOf returns the pages that some spans touch within a limit.
func blocksOf(spans []span, limit span) (b blocks) {
	slices.SortFunc(spans, func(a, b span) int { return cmp.Compare(a.start, b.start) })
	for _, s := range spans {
		switch s = s.pages().within(limit.pages()); {
		case s.length() == 0:
		case len(b) > 0 && s.start <= b[len(b)-1].end:
			b[len(b)-1].end = max(b[len(b)-1].end, s.end)
		default:
			b = append(b, s)
		}
	}
	return b
}

// blocks returns the pages of a span that hold data, or that fallocate has reserved. It leaves out what the real file system adds for its
// own purposes, such as the index of a file that lies in many pieces.
func (d *Disk) blocks(f *file, s span) blocks {
	st, fd := f.stat(), int(f.reader.Fd())
	s = s.within(span{0, max(st.Size, d.reserved[f.id])}.pages()).pages() // XFS reserves more behind the end, by itself
	if all, ok := extents(fd, s); ok {
		return blocksOf(append(all, dataSpans(fd, s)...), s)
	}
	// A file system such as tmpfs only tells how much is reserved. Programs reserve their files from the start.
	data := blocksOf(dataSpans(fd, whole), whole)
	left := st.Blocks*sectorSize - data.bytes()
	for _, gap := range data.gaps(span{0, d.reserved[f.id]}) {
		data = append(data, span{gap.start, min(gap.end, gap.start+left)})
		left -= gap.length()
	}
	return blocksOf(data, s)
}

// dataSpans returns the parts of a file that are no holes, if they begin before the end of s.
func dataSpans(fd int, s span) (all []span) {
	for at := s.start; at < s.end; {
		start, err := unix.Seek(fd, at, unix.SEEK_DATA)
		if err != nil {
			break
		}
		if at, err = unix.Seek(fd, start, unix.SEEK_HOLE); err != nil {
			break
		}
		all = append(all, span{start, at})
	}
	return all
}

// extentMap is struct fiemap, with room for some extents.
type extentMap struct {
	start, length         int64
	_, found, capacity, _ uint32
	extents               [32]struct {
		start, _, length int64
		_                [32]byte
	}
}

// extents returns the parts of a file that have blocks and overlap s. ok is false if the file system does not tell.
func extents(fd int, s span) (all []span, ok bool) {
	const mapExtents = 0xc020660b // FS_IOC_FIEMAP
	for s.length() > 0 {
		m := extentMap{start: s.start, length: s.length()}
		m.capacity = uint32(len(m.extents))
		if control(fd, mapExtents, unsafe.Pointer(&m)) != 0 {
			return nil, false
		}
		for _, e := range m.extents[:m.found] {
			s.start = e.start + e.length
			all = append(all, span{e.start, s.start})
		}
		if m.found < m.capacity {
			break
		}
	}
	return all, true
}

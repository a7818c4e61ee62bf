//go:build linux && (amd64 || arm64)

package disk

import (
	"slices"
	"time"
)

// writeBackAge is when Linux writes changes to disk by itself: vm.dirty_expire_centisecs, and the interval of XFS's log.
const writeBackAge = 30 * time.Second

// Beyond these limits the oldest changes are written back early, as Linux does when memory is short.
const (
	maxMemory  = 64 << 20 // bytes of old contents
	maxScratch = 1 << 30  // bytes of removed files that can come back, and of unsynced writes
	maxChanges = 1 << 16
	maxFiles   = 1024 // each takes a descriptor
)

// change is a write, or an entry in the file system's journal, that is not on the disk yet.
type change struct {
	number    int64 // rises with each change of a Disk
	at        time.Time
	journaled bool
	scratch   int64 // bytes that it may keep in use on the real disk

	file *file // nil for a change of names or attributes
	span       // of the file
	size int64 // the size that a journaled change gave the file; negative: it did not change the size

	undo undoer // nil for a change of contents
	by   *Disk  // likewise
}

// undoer is a change of names or attributes.
type undoer interface {
	// undo reverts the change, after all later ones were reverted. It returns the path, and says what was lost.
	undo() (path, text string, err error)
	// discard frees what undo would have needed.
	discard() error
}

// mark says how far a sync of a file or directory must commit the journal: up to its own last entry.
type mark struct {
	all  int64 // for fsync
	data int64 // for fdatasync, which ignores times, attributes and the number of links
}

func (u *unsynced) newChange(f *file, s span, journaled bool) *change {
	u.number++
	return &change{number: u.number, at: u.now(), journaled: journaled, file: f, span: s, size: -1}
}

// add enters a change that the kernel has carried out.
func (u *unsynced) add(c *change) {
	list := &u.writes
	if c.journaled {
		list = &u.journal
	}
	i := len(*list)
	for i > 0 && (*list)[i-1].number > c.number { // calls on different files can end in any order
		i--
	}
	*list = slices.Insert(*list, i, c)
	u.scratch += c.scratch
	if c.file != nil {
		c.file.users++
		u.mark(c.file.id, c.number, c.journaled)
	}
}

func (u *unsynced) mark(id identity, number int64, data bool) {
	if len(u.journal) == 0 {
		return
	}
	m := u.marks[id]
	if m.all = max(m.all, number); data {
		m.data = max(m.data, number)
	}
	u.marks[id] = m
}

// drop ends the record of a change that is on the disk.
func (u *unsynced) drop(c *change) {
	u.scratch -= c.scratch
	if c.file != nil {
		u.release(c.file)
	} else if err := c.undo.discard(); err != nil {
		u.unobserved = err.Error()
	}
}

// commit puts the journal on the disk, up to the change with this number. ext4 and XFS keep its order.
func (u *unsynced) commit(number int64) {
	for len(u.journal) > 0 && u.journal[0].number <= number {
		c := u.journal[0]
		u.journal[0], u.journal = nil, u.journal[1:]
		if f := c.file; f != nil {
			for _, at := range inSpan(f.pages, c.span) {
				u.storePage(f, at, c.number)
			}
			if c.size >= 0 {
				f.size, f.resized = c.size, c.number
			}
		}
		u.drop(c)
	}
	if len(u.journal) == 0 {
		clear(u.marks)
	} else if len(u.marks) > maxChanges {
		for id, m := range u.marks {
			if m.all <= number {
				delete(u.marks, id)
			}
		}
	}
}

// writeBack puts all changes up to this number on the disk.
func (u *unsynced) writeBack(number int64) {
	u.commit(number)
	for len(u.writes) > 0 && u.writes[0].number <= number {
		c := u.writes[0]
		u.writes[0], u.writes = nil, u.writes[1:]
		u.storeWrite(c)
	}
}

// storeWrite puts a write on the disk. The caller removes it from the list.
func (u *unsynced) storeWrite(c *change) {
	u.storePages(c.file, c.span, c.number)
	c.file.grow(c.end, c.number)
	u.drop(c)
}

// oldest returns the first change that is not on the disk, or nil.
func (u *unsynced) oldest() *change {
	switch {
	case len(u.writes) > 0 && (len(u.journal) == 0 || u.writes[0].number < u.journal[0].number):
		return u.writes[0]
	case len(u.journal) > 0:
		return u.journal[0]
	}
	return nil
}

// age writes back what Linux would have written by now.
func (d *Disk) age() {
	fault := d.owner().fault
	working := !fault.SyncLost && fault.SyncDelay != Forever
	due := func(c *change) bool {
		return c != nil && (working && d.now().Sub(c.at) >= writeBackAge || d.memory > maxMemory || d.scratch > maxScratch ||
			len(d.writes)+len(d.journal) > maxChanges || len(d.files) > maxFiles || len(d.held) > maxFiles)
	}
	if due(d.oldest()) {
		d.awaitAll()
	}
	for c := d.oldest(); due(c); c = d.oldest() {
		d.writeBack(c.number)
	}
}

// flush is what one sync puts on the disk. It is fixed when the sync begins, and takes effect when the sync ends.
type flush struct {
	number  int64 // of the last change before the sync
	journal int64 // how far it commits the journal
	parts   []filePart
}

// filePart is a span of a file, up to the size that the file had when the sync began.
type filePart struct {
	file *file
	span
}

// cover adds a span of a file or a directory to a flush. dataOnly is true for fdatasync and its like.
func (u *unsynced) cover(fl *flush, id identity, s span, dataOnly bool) {
	f := u.files[id]
	if f != nil {
		u.compare(f, s, u.now())
	}
	fl.number = u.number
	if fl.journal = max(fl.journal, u.marks[id].data); !dataOnly {
		fl.journal = max(fl.journal, u.marks[id].all)
	}
	if f == nil {
		return
	}
	if f.allocated > 0 && len(inSpan(f.pages, s)) > 0 { // blocks are allocated when the data is written, which is a new entry in the journal
		fl.journal = u.number
	}
	f.users++
	fl.parts = append(fl.parts, filePart{f, s.within(span{0, f.length()})})
}

// coverAll returns the flush of the whole disk.
func (u *unsynced) coverAll() *flush {
	fl := &flush{}
	for id := range u.files {
		u.cover(fl, id, whole, false)
	}
	fl.number, fl.journal = u.number, u.number
	return fl
}

// includes reports whether the flush puts all of a change on the disk.
func (fl *flush) includes(c *change) bool {
	if c.journaled {
		return c.number <= fl.journal
	}
	return c.number <= fl.number && slices.ContainsFunc(fl.parts, func(p filePart) bool {
		return p.file == c.file && c.end <= p.end && c.within(p.pages()) == c.span
	})
}

// store carries out a flush.
func (u *unsynced) store(fl *flush) {
	u.commit(fl.journal)
	for _, p := range fl.parts {
		u.storePages(p.file, p.span, fl.number)
		if p.length() > 0 {
			p.file.grow(p.end, fl.number)
		}
		if p.file.allocated <= fl.number && len(p.file.pages) == 0 {
			p.file.allocated = 0
		}
	}
	u.writes = slices.DeleteFunc(u.writes, func(c *change) bool {
		stored := fl.includes(c) || c.number < c.file.resized && c.start >= c.file.size
		if stored {
			u.drop(c)
		}
		return stored
	})
}

// dirty reports whether a flush has pages to write.
func (fl *flush) dirty() bool {
	return slices.ContainsFunc(fl.parts, func(p filePart) bool {
		return slices.ContainsFunc(inSpan(p.file.pages, p.span), func(at int64) bool { return !p.file.pages[at].failed })
	})
}

// fail marks the pages of a flush that the disk has refused.
func (fl *flush) fail() {
	for _, p := range fl.parts {
		for _, at := range inSpan(p.file.pages, p.span) {
			edits := p.file.pages[at].edits
			p.file.pages[at].failed = edits[len(edits)-1].number <= fl.number
		}
	}
}

// close releases the files of a flush.
func (u *unsynced) close(fl *flush) {
	for _, p := range fl.parts {
		u.release(p.file)
	}
}

// storeAll puts everything on the disk.
func (d *Disk) storeAll() {
	d.awaitAll()
	fl := d.coverAll()
	d.store(fl)
	d.close(fl)
}

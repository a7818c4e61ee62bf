//go:build linux && (amd64 || arm64)

package disk

import (
	"fmt"
	"maps"
	"time"

	"whitewater/internal/instrument/procmaps"

	"golang.org/x/sys/unix"
)

// A store into a shared mapping needs no system call. So a file with a writable mapping has a shadow, and is compared with it before each
// sync, before a power loss, and at intervals.
const (
	maxShadows      = 256 << 20 // bytes of all shadows, without pages of zeros
	compareInterval = 5 * time.Second
)

func mapShared(s *session, n *notification) answer {
	f, ok := s.file(n, 4)
	if !ok || !isRegular(&f.Stat_t) {
		return proceed
	}
	if _, flags := f.position(); flags&unix.O_ACCMODE != unix.O_RDWR {
		return proceed
	}
	if n.args[2]&unix.PROT_WRITE == 0 {
		s.mayProtect.Store(true)
		return proceed
	}
	return s.shadow(n, []mapping{{openFile: f}})
}

// protect handles the calls that make a mapping writable.
func protect(s *session, n *notification) answer {
	if !s.mayProtect.Load() {
		return proceed
	}
	mapped, _ := s.mappings(n)
	return s.shadow(n, mapped)
}

func (s *session) shadow(n *notification, mapped []mapping) answer {
	if len(mapped) == 0 {
		return proceed
	}
	d := s.disk
	return s.operation(n, kindMap, mapped[0].path, identity{}).run(func() unix.Errno {
		for _, m := range mapped {
			if f, ok := d.trackOrReport(&m.openFile); ok {
				if f.shadow == nil {
					f.shadow = image{}
					d.refresh(f, whole)
				}
				d.release(f)
			}
		}
		return 0
	})
}

// mapping is a span of a file that is mapped with MAP_SHARED.
type mapping struct {
	openFile
	span
}

// mappings returns what is mapped from the data directory in the memory that a call's first two arguments give, and whether that
// memory has no holes.
func (s *session) mappings(n *notification) (all []mapping, complete bool) {
	mapped, err := procmaps.Read(int(n.tid))
	s.missed(err)
	asked := spanOf(int64(n.args[0]), n.args[1]).pages()
	missing := asked.length()
	for _, memory := range mapped {
		part := span{memory.Start, memory.End}.within(asked)
		missing -= part.length()
		if !memory.Shared || memory.Deleted || part.length() <= 0 {
			continue
		}
		path := s.ownName(n.tid, inRootOf(n.tid, memory.Path), memory.Path)
		if m := (mapping{openFile: openFile{link: path, path: path}}); s.disk.contains(path) && unix.Stat(path, &m.Stat_t) == nil {
			m.span = spanOf(memory.Offset+part.start-memory.Start, uint64(part.length()))
			all = append(all, m)
		}
	}
	return all, missing <= 0
}

// compare enters what was stored into a span of a mapped file as writes of that time, one for each page.
func (u *unsynced) compare(f *file, s span, when time.Time) {
	now, ok := u.look(f, s)
	if !ok {
		return
	}
	pages := maps.Clone(now)
	for _, at := range inSpan(f.shadow, s) {
		pages[at] = now[at]
	}
	for _, at := range inSpan(pages, s) {
		if differs := difference(f.shadow[at], now[at]); differs.length() > 0 {
			c := u.newChange(f, span{at + differs.start, at + differs.end}, false)
			if c.at = when; f.shadow[at] == nil {
				f.allocated = c.number
			}
			u.addEdit(c, c.span, f.shadow[at])
			u.add(c)
		}
	}
	u.replaceShadow(f, s, now)
}

// refresh updates the shadow of a mapped file after a change that has been entered.
func (u *unsynced) refresh(f *file, s span) {
	if now, ok := u.look(f, s); ok {
		u.replaceShadow(f, s, now)
	}
}

// look returns the present pages of a span, if the file is mapped.
func (u *unsynced) look(f *file, s span) (image, bool) {
	if f.shadow == nil {
		return nil, false
	}
	now, err := f.copyPages(s, maxShadows-u.shadows+int64(len(inSpan(f.shadow, s)))*pageSize)
	if err != nil {
		u.blind(f.path, fmt.Sprintf("it is changed through a shared mapping, and %v (all mapped files may hold %d MiB)", err, maxShadows>>20))
		u.dropShadow(f)
	}
	return now, err == nil
}

func (u *unsynced) replaceShadow(f *file, s span, now image) {
	u.shadows -= int64(len(f.shadow)) * pageSize
	for _, at := range inSpan(f.shadow, s) {
		delete(f.shadow, at)
	}
	maps.Copy(f.shadow, now)
	u.shadows += int64(len(f.shadow)) * pageSize
}

func (u *unsynced) dropShadow(f *file) {
	u.shadows -= int64(len(f.shadow)) * pageSize
	f.shadow = nil
}

// compareAll compares all mapped files. A change may be as old as the previous comparison.
func (d *Disk) compareAll() {
	d.awaitAll()
	for _, f := range d.files {
		f.users++
		if d.compare(f, whole, d.compared); !areUsed(f.writers) || f.stat().Nlink == 0 && d.held[f.id] == nil {
			d.dropShadow(f)
		}
		d.release(f)
	}
	d.compared = d.now()
}

//go:build linux && (amd64 || arm64)

package disk

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"whitewater/internal/instrument/procmaps"
)

// Join puts d on the file system of another disk, so that their programs can share volumes: a sync by one covers the writes of the other.
// Faults and failpoints still act on the calls of one disk's programs. Call it before any other method but Mount and InMemory.
func (d *Disk) Join(other *Disk) {
	other.mu.Lock()
	defer other.mu.Unlock()
	d.fileSystem, other.disks = other.fileSystem, append(other.disks, d)
}

// WritesWith reports whether the programs of two disks have changed or synced the same volume. What [Disk.PlanSync] covers does not count.
func (d *Disk) WritesWith(other *Disk) bool {
	if d.fileSystem != other.fileSystem {
		return false
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	for path := range d.touched {
		if other.touched[path] {
			return true
		}
	}
	return false
}

// IsReadBy reports whether one of the processes has a file open or mapped that a power loss of d can change.
func (d *Disk) IsReadBy(processes []int) bool {
	var paths []string
	for _, id := range processes {
		open, _ := filepath.Glob(fmt.Sprintf("/proc/%d/fd/*", id))
		mapped, _ := procmaps.Read(id) // none if it has ended
		paths = append(paths, open...)
		for _, m := range mapped {
			if m.Shared {
				paths = append(paths, inRootOf(uint32(id), m.Path))
			}
		}
	}
	return slices.ContainsFunc(paths, func(path string) bool {
		info, err := os.Stat(path)
		if err != nil {
			return false
		}
		d.mu.Lock()
		defer d.mu.Unlock()
		f := d.files[identityOf(info)]
		return f != nil && slices.Contains(f.writers, d)
	})
}

// touch notes a change or a sync for WritesWith and GuestChanges. The caller holds mu.
func (d *Disk) touch(path string) {
	if d.visits != nil {
		d.visits.byGuests++
	}
	d = d.owner()
	if r := d.rootOf(path); r.Name != "" && d.plannedSync.Load() == nil {
		d.touched[r.Path] = true
	}
}

// areUsed reports whether a program runs on one of the disks.
func areUsed(disks []*Disk) bool {
	return slices.ContainsFunc(disks, func(d *Disk) bool { return len(d.sessions) > 0 })
}

func overlap(a, b []*Disk) bool {
	return slices.ContainsFunc(a, func(d *Disk) bool { return slices.Contains(b, d) })
}

// isOf reports whether one of the disks has made a change. All changes of a file belong to all its writers.
func (c *change) isOf(disks ...*Disk) bool {
	return slices.Contains(disks, c.by) || c.file != nil && overlap(c.file.writers, disks)
}

// storeOwn puts the changes of d's programs on the disk, and those of others that must come before them.
func (d *Disk) storeOwn() {
	if len(d.disks) == 1 {
		d.storeAll()
		return
	}
	d.compareAll()
	own := func(c *change) bool { return c.isOf(d) && (len(d.sessions) > 0 || c.number <= d.endedAfter) }
	for _, c := range slices.Concat(d.journal, d.writes) {
		if own(c) {
			d.commit(c.number)
		}
	}
	d.writes = slices.DeleteFunc(d.writes, func(c *change) bool {
		stored := own(c)
		if stored {
			d.storeWrite(c)
		}
		return stored
	})
	for _, f := range d.files {
		if len(f.writers) > 1 && (f.shadow == nil || len(d.sessions) == 0) {
			f.writers = slices.DeleteFunc(f.writers, func(w *Disk) bool { return w == d })
		}
	}
}

// tangle returns a path that some of the disks have changed together with others, so that neither part can be undone alone; "" if there
// is none.
func (u *unsynced) tangle(disks []*Disk) string {
	renamed, needed := map[string]bool{}, map[string]bool{} // what undoing the disks' entries changes, and the paths that it uses
	var others []string
	for _, c := range u.journal {
		_, renames := c.undo.(nameChange)
		for _, path := range c.names() {
			switch {
			case c.isOf(disks...):
				renamed[path] = renamed[path] || renames
				for ; path != "/"; path = filepath.Dir(path) {
					needed[path] = true
				}
			case renames && needed[path]:
				return path
			default:
				others = append(others, path)
			}
		}
	}
	for _, f := range u.files {
		if slices.ContainsFunc(f.writers, func(w *Disk) bool { return !slices.Contains(disks, w) }) {
			others = append(others, f.path)
			renamed[f.path] = renamed[f.path] || overlap(f.writers, disks)
		}
	}
	return firstAbove(others, renamed)
}

// firstAbove returns a member of a set that is one of the paths or a folder above one; "" if there is none.
func firstAbove(paths []string, set map[string]bool) string {
	for _, path := range paths {
		for ; path != "/"; path = filepath.Dir(path) {
			if set[path] {
				return path
			}
		}
	}
	return ""
}

// names returns the paths whose names or attributes a change concerns.
func (c *change) names() []string {
	switch undo := c.undo.(type) {
	case nameChange:
		return []string{undo.path, cmp.Or(undo.from, undo.path)}
	case attributes:
		return []string{undo.path}
	}
	return nil
}

// setAside leaves only the records of some disks. The result puts the others back in their place.
func (s *fileSystem) setAside(disks []*Disk) (restore func()) {
	rest := nothingUnsynced(s.now)
	rest.marks, rest.leftMounts = maps.Clone(s.marks), s.leftMounts
	for from, to := range map[*[]*change]*[]*change{&s.writes: &rest.writes, &s.journal: &rest.journal} {
		*from = slices.DeleteFunc(*from, func(c *change) bool {
			if !c.isOf(disks...) {
				*to, rest.scratch = append(*to, c), rest.scratch+c.scratch
			}
			return !c.isOf(disks...)
		})
	}
	move(s.files, rest.files, func(_ identity, f *file) bool { return !overlap(f.writers, disks) })
	move(s.held, rest.held, func(_ identity, h *heldFile) bool { return !slices.Contains(disks, h.disk) })
	move(s.blinded, rest.blinded, func(path, _ string) bool {
		has := func(d *Disk) bool { return d.contains(path) }
		return !slices.ContainsFunc(disks, has) && slices.ContainsFunc(s.disks, has)
	})
	for _, f := range rest.files {
		rest.shadows += int64(len(f.shadow)) * pageSize
		for _, p := range f.pages {
			for _, e := range p.edits {
				rest.memory += e.cost()
			}
		}
	}
	return func() { rest.number = s.number; s.unsynced = rest }
}

func move[K comparable, V any](from, to map[K]V, moves func(K, V) bool) {
	for key, value := range from {
		if moves(key, value) {
			to[key] = value
			delete(from, key)
		}
	}
}

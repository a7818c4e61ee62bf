package vfs

import (
	"maps"
	"math/rand/v2"
	"path/filepath"
	"slices"
)

// Loss says which unsynced changes a crash loses.
type Loss int

// The losses. The package comment describes them.
const (
	KeepAll Loss = iota
	LoseAll
	LoseSectors
	LoseNames
	Losses // the number of losses
)

func (l Loss) String() string {
	return [...]string{"keep all", "lose all", "lose sectors", "lose names"}[l]
}

// Crash returns the file system that the next process finds after a crash. Injected faults and file locks do not carry over to it.
// Crash does not change m. rng may be nil for KeepAll and LoseAll.
func (m *Mem) Crash(how Loss, rng *rand.Rand) *Mem {
	m.mu.Lock()
	defer m.mu.Unlock()
	after := NewMem()
	files := map[*memFile]*memFile{}
	keep := func(file *memFile) *memFile {
		if file != nil && files[file] == nil {
			files[file] = file.crash(how, rng)
		}
		return files[file]
	}
	for _, path := range slices.Sorted(maps.Keys(m.dirs)) {
		d := m.dirs[path]
		if how == LoseAll && (!d.durable || path != "/" && after.dirs[filepath.Dir(path)] == nil) {
			continue
		}
		after.dirs[path] = d.crash(how, rng, keep)
	}
	return after
}

func (d *memDir) crash(how Loss, rng *rand.Rand, keep func(*memFile) *memFile) *memDir {
	left := newMemDir(d.durable || how != KeepAll)
	for _, name := range slices.Sorted(maps.Keys(d.synced)) { // sorted, because keep uses random numbers
		left.names[name] = keep(d.synced[name])
	}
	left.synced = maps.Clone(left.names)
	journal := 0 // how many of the unsynced name changes survive, oldest first
	if how == LoseSectors {
		journal = rng.IntN(len(d.changes) + 1)
	}
	for i, n := range d.changes {
		n.file = keep(n.file)
		switch {
		case how == KeepAll:
			left.change(n)
		case how == LoseSectors && i < journal, how == LoseNames && rng.IntN(2) == 0:
			n.apply(left.names)
		}
	}
	if how != KeepAll {
		left.synced = maps.Clone(left.names)
	}
	return left
}

const sectorBytes = 512

func (f *memFile) crash(how Loss, rng *rand.Rand) *memFile {
	if how == KeepAll {
		return &memFile{data: f.data.share(), synced: f.synced.share(), changes: slices.Clone(f.changes)}
	}
	data := f.synced.share()
	for _, c := range f.changes {
		switch how {
		case LoseNames:
			data.apply(c)
		case LoseSectors:
			data.applySectors(c, rng)
		}
	}
	return &memFile{data: data.share(), synced: data.share()}
}

// applySectors applies a random part of the change.
func (f *content) applySectors(c change, rng *rand.Rand) {
	if c.data == nil {
		if rng.IntN(2) == 0 {
			f.apply(c)
		}
		return
	}
	for at := 0; at < len(c.data); {
		n := min(len(c.data)-at, sectorBytes-int((c.offset+int64(at))%sectorBytes))
		sector := change{c.offset + int64(at), c.data[at : at+n]}
		switch rng.IntN(8) {
		case 0, 1, 2, 3:
			f.apply(sector)
		case 4: // the length was written, the bytes were not
			f.resize(max(sector.offset+int64(n), int64(len(f.bytes))))
		case 5: // part of the sector was written
			sector.data = sector.data[:rng.IntN(n)+1]
			f.apply(sector)
		}
		at += n
	}
}

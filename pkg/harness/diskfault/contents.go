//go:build linux && (amd64 || arm64)

package diskfault

import (
	"bytes"
	"errors"
	"io"
	"maps"
	"math"
	"os"
	"slices"
)

const (
	blockSize = 4096
	maxSaved  = 256 << 20 // bytes of old contents that a Disk keeps in memory
	toEnd     = math.MaxInt64
)

// file holds what is needed to undo the changes to a file since its last sync.
type file struct {
	size    int64            // size at the last sync
	least   int64            // smallest size since the last sync
	blocks  map[int64][]byte // old contents of overwritten blocks, by block number; nil: all zeros
	written int64            // bytes written since the last sync
	unseen  string           // why changes of the contents are not observed; "": they are
}

// save keeps a copy of the bytes from start to end, before the program changes them.
func (d *Disk) save(f *openFile, start, end int64) *file {
	old := d.files[f.id()]
	if old == nil {
		old = &file{size: f.Size, least: f.Size, blocks: map[int64][]byte{}}
		d.files[f.id()] = old
	}
	if old.unseen == "" {
		if err := d.saveBlocks(f, old, start, min(end, old.size)); err != nil {
			d.stopObserving(f, "its old contents cannot be kept: "+err.Error())
		}
	}
	return old
}

func (d *Disk) saveBlocks(f *openFile, old *file, start, end int64) error {
	var from *os.File
	for i := start / blockSize; i*blockSize < end; i++ {
		if _, known := old.blocks[i]; known {
			continue
		}
		if from == nil {
			var err error
			if from, err = os.Open(f.link); err != nil {
				return err
			}
			defer from.Close()
		}
		block := make([]byte, blockSize)
		n, err := from.ReadAt(block, i*blockSize)
		if err != nil && !errors.Is(err, io.EOF) {
			return err
		}
		if len(bytes.Trim(block[:n], "\x00")) == 0 {
			block = nil // saves memory: programs that preallocate files overwrite many zero blocks
		}
		if d.saved += len(block); d.saved > maxSaved {
			return errors.New("the program has overwritten too much without a sync")
		}
		old.blocks[i] = block
	}
	return nil
}

// stopObserving ignores further changes of a file. The next power loss then keeps the contents that the file has.
func (d *Disk) stopObserving(f *openFile, why string) {
	d.drop(f.id())
	d.files[f.id()] = &file{unseen: why}
}

// drop forgets a file, so that its contents count as durable.
func (d *Disk) drop(id identity) {
	if f := d.files[id]; f != nil {
		for _, block := range f.blocks {
			d.saved -= len(block)
		}
		delete(d.files, id)
	}
}

// syncFile makes the contents of one file durable. It also makes all name changes durable.
func (d *Disk) syncFile(id identity) {
	if f := d.files[id]; f != nil && f.unseen == "" {
		d.drop(id)
	}
	d.syncNames()
}

// syncAll makes everything durable.
func (d *Disk) syncAll() {
	for id := range d.files {
		d.syncFile(id)
	}
	d.syncNames()
}

// restore resets the file at path to its durable contents. It returns false if there was nothing to undo.
func (f *file) restore(path string) (changed bool, err error) {
	to, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return false, err
	}
	defer func() { err = errors.Join(err, to.Close()) }()
	st, err := to.Stat()
	if err != nil {
		return false, err
	}
	for _, i := range slices.Sorted(maps.Keys(f.blocks)) {
		block := f.blocks[i]
		if block == nil {
			block = make([]byte, blockSize)
		}
		if _, err := to.WriteAt(block, i*blockSize); err != nil {
			return false, err
		}
	}
	return len(f.blocks) > 0 || st.Size() != f.size, to.Truncate(f.size)
}

// room reports whether the disk has space for the bytes from start to end. With Fault.Full, it deducts that space from Fault.Space.
func (d *Disk) room(f *openFile, start, end int64) bool {
	if !d.fault.Full {
		return true
	}
	const sector = 512 // the unit of Stat_t.Blocks
	need := min(end-start, max(0, end-f.Blocks*sector))
	if need > d.fault.Space {
		d.hits++
		return false
	}
	d.fault.Space -= need
	return true
}
